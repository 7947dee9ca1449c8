package io.objectio.standalone;

import io.objectio.common.exit.ExitCode;
import io.objectio.common.lifecycle.StartRefused;
import io.objectio.common.time.Clock;
import io.objectio.common.time.RandomSource;
import io.objectio.common.time.Scheduler;
import io.objectio.common.tls.LocalAuthority;
import io.objectio.common.tls.TlsFileException;
import io.objectio.gateway.http.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate of standalone's S3 port. With {@code --tls auto} it is made here, and looked at once a day: the gateway notices a new file by
 * itself.
 */
final class StandaloneTls {
    private static final Logger log = LoggerFactory.getLogger(StandaloneTls.class);
    private static final Duration RENEWAL_CHECK = Duration.ofDays(1);
    private static final Pattern DNS_NAME = Pattern.compile("[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?(\\.[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?)*");

    private StandaloneTls() {}

    /** The files for the gateway, made where they are to be; empty: plain http. */
    static Optional<TlsFiles> prepare(StandaloneConfig config, Clock clock, RandomSource random, Scheduler scheduler) throws StartRefused {
        return switch (config.tls()) {
            case TlsChoice.Off() -> Optional.empty();
            case TlsChoice.Given(var certificates, var key) -> Optional.of(new TlsFiles(certificates, key));
            case TlsChoice.Auto() -> {
                LocalAuthority authority = new LocalAuthority(config.tlsDirectory(), clock, random);
                try {
                    ensure(authority, config);
                } catch (IOException e) {
                    ExitCode code = e instanceof TlsFileException.NotValidNow ? ExitCode.FAILED : ExitCode.REFUSED;
                    throw new StartRefused(code, "https cannot be served: " + e.getMessage(), e);
                }
                scheduler.repeat(RENEWAL_CHECK, () -> Thread.ofVirtual().name("tls-renewal").start(() -> renew(authority, config)));
                yield Optional.of(new TlsFiles(authority.serverFile(), authority.serverFile()));
            }
        };
    }

    private static void renew(LocalAuthority authority, StandaloneConfig config) {
        try {
            ensure(authority, config);
        } catch (IOException e) {
            log.error("server certificate not renewed, tried again in hours={} cause={}", RENEWAL_CHECK.toHours(), e.getMessage());
        }
    }

    private static void ensure(LocalAuthority authority, StandaloneConfig config) throws IOException {
        String host = config.listen().host();
        Set<String> names = new LinkedHashSet<>(Set.of("localhost"));
        Set<InetAddress> addresses = new LinkedHashSet<>();
        addresses.add(InetAddress.ofLiteral("127.0.0.1"));
        addresses.add(InetAddress.ofLiteral("::1"));
        addName(names, ownName());
        List<InetAddress> listen = List.of(InetAddress.getAllByName(host));
        if (listen.stream().anyMatch(InetAddress::isAnyLocalAddress)) {
            NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).filter(address -> !address.isLinkLocalAddress())
                    .forEach(addresses::add);
        } else {
            addresses.addAll(listen);
            addName(names, host);
        }
        config.domain().ifPresent(domain -> names.addAll(List.of(domain, "*." + domain)));
        authority.ensure(names, addresses);
    }

    private static void addName(Set<String> names, String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        // an address matches too, and is none
        if (DNS_NAME.matcher(lower).matches() && !lower.matches("[0-9.]+")) {
            names.add(lower);
        }
    }

    private static String ownName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            log.info("this machine's name has no address, the certificate is made without it cause={}", e.getMessage());
            return "";
        }
    }
}
