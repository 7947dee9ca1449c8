package io.objectio.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.common.id.AccountId;
import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.admin.AdminResponse;
import io.objectio.protocol.meta.Account;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("user add and user list")
class UserTablesTest {
    private final Console console = new Console();

    @Test
    void userAddPrintsTheKeysOnce() {
        Account account = new Account(new AccountId("ab".repeat(32)), "alice", "alice", "alice@example.com", Account.Policy.READ_WRITE,
                "AK1",
                "SK1");
        console.store.answer(new AdminRequest.AddUser("alice", Account.Policy.READ_WRITE), new AdminResponse.UserIs(account));

        assertThat(console.ask("user", "add", "alice")).isZero();
        assertThat(console.out).isEqualTo("""
                USER alice
                Display name: alice
                E-mail:       alice@example.com
                Canonical id: %s
                Policy:       read-write
                Access key:   AK1
                Secret key:   SK1
                """.formatted("ab".repeat(32)));
        assertThat(console.ask("user", "add", "alice", "--policy", "read-write", "-o", "json")).isZero();
        assertThat(console.out).isEqualTo("""
                {
                  "schema" : "user.add/v1",
                  "name" : "alice",
                  "display_name" : "alice",
                  "email" : "alice@example.com",
                  "canonical_id" : "%s",
                  "policy" : "read-write",
                  "access_key" : "AK1",
                  "secret_key" : "SK1"
                }
                """.formatted("ab".repeat(32)));
    }

    @Test
    void userListShowsNoSecrets() {
        console.store.answer(new AdminRequest.ListUsers(), new AdminResponse.UsersAre(
                List.of(new AdminResponse.User("root", new AccountId("0".repeat(64)), Account.Policy.ADMIN, "AKIAIOSFODNN7EXAMPLE"))));

        assertThat(console.ask("user", "list")).isZero();
        assertThat(console.out).isEqualTo("""
                USER        POLICY      ACCESS_KEY            CANONICAL_ID
                root        admin       AKIAIOSFODNN7EXAMPLE  %s
                """.formatted("0".repeat(64)));
    }
}
