package io.objectio.common.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** R25: the leader's host may be the name server's too. */
class LastKnownAddressesTest {
    private static final InetAddress OLD = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress NEW = InetAddress.ofLiteral("192.0.2.2");
    private static final Duration FOR_THE_ANSWER = Duration.ofMinutes(1);

    private volatile CompletableFuture<Optional<InetAddress>> answer = CompletableFuture.completedFuture(Optional.of(OLD));
    private final AtomicInteger asked = new AtomicInteger();
    private final InetAddressResolver system = new InetAddressResolver() {
        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            asked.incrementAndGet();
            return Stream.of(answer.join().orElseThrow(() -> new UnknownHostException(host)));
        }

        @Override
        public String lookupByAddress(byte[] address) { throw new UnsupportedOperationException(); }
    };

    private static List<InetAddress> find(InetAddressResolver resolver, String host) throws UnknownHostException {
        return resolver.lookupByName(host, LookupPolicy.of(LookupPolicy.IPV4)).toList();
    }

    @Test
    void aNameKeepsItsAddressWhileItIsNotResolvedAndFollowsAChange() throws UnknownHostException {
        LastKnownAddresses names = new LastKnownAddresses(system, FOR_THE_ANSWER);
        assertThat(find(names, "h1")).containsExactly(OLD);

        answer = CompletableFuture.completedFuture(Optional.empty());
        assertThat(find(names, "h1")).containsExactly(OLD);
        assertThatThrownBy(() -> find(names, "h2")).isInstanceOf(UnknownHostException.class);

        answer = CompletableFuture.completedFuture(Optional.of(NEW));
        assertThat(find(names, "h1")).containsExactly(NEW);
    }

    @Test
    void aSilentNameServerIsAskedOnceAndNotWaitedForAndItsLateAnswerCounts() throws UnknownHostException {
        LastKnownAddresses names = new LastKnownAddresses(system, Duration.ofMillis(1));
        find(names, "h1");

        CompletableFuture<Optional<InetAddress>> late = new CompletableFuture<>();
        answer = late;
        do {
            assertThat(find(names, "h1")).containsExactly(OLD);
        } while (late.getNumberOfDependents() == 0);
        for (int again = 0; again < 20; again++) {
            assertThat(find(names, "h1")).containsExactly(OLD);
        }
        assertThat(asked).hasValue(2);

        answer = new CompletableFuture<>();
        late.complete(Optional.of(NEW));
        while (asked.get() == 2) {
            find(names, "h1");
        }
        assertThat(find(names, "h1")).containsExactly(NEW);
        answer.complete(Optional.empty());
    }

    @Test
    void itIsTheResolverOfTheProcess() throws UnknownHostException {
        assertThat(ServiceLoader.load(InetAddressResolverProvider.class).findFirst()).containsInstanceOf(LastKnownAddresses.Provider.class);
        assertThat(InetAddress.getByName("localhost").isLoopbackAddress()).isTrue();
    }
}
