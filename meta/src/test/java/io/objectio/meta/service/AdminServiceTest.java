package io.objectio.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.objectio.protocol.admin.AdminRequest;
import io.objectio.protocol.meta.Account;
import io.objectio.protocol.meta.MetaError;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.rpc.RpcException;
import org.junit.jupiter.api.Test;

class AdminServiceTest {
    private static MetaError told(AdminRequest request, RpcException.Code failure) {
        return ((MetaResponse.Failed) AdminService.unanswered(request, new RpcException(failure, "a test"), "no answer")).error();
    }

    @Test
    void aChangeThatMayHaveReachedTheLeaderIsNotCalledUndone() {
        AdminRequest change = new AdminRequest.AddUser("anna", Account.Policy.ADMIN);
        assertThat(told(change, RpcException.Code.CONNECTION_LOST)).isEqualTo(MetaError.INDETERMINATE);
        assertThat(told(change, RpcException.Code.UNREACHABLE)).isEqualTo(MetaError.NO_QUORUM);
        assertThat(told(new AdminRequest.ListUsers(), RpcException.Code.CONNECTION_LOST)).isEqualTo(MetaError.NO_QUORUM);
    }
}
