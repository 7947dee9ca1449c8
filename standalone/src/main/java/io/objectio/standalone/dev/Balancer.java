package io.objectio.standalone.dev;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What stands before the gateways of a cluster: passes each connection on to the next one that takes it, and ends it when that one does. Knows
 * nothing of HTTP and repeats nothing. Threads: two for each connection.
 */
public final class Balancer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Balancer.class);
    private static final int CONNECT_MILLIS = 1000;

    private final ServerSocket listener;
    private final List<URI> gateways;
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    /** On a loopback port that the system chooses. */
    public Balancer(List<URI> gateways) throws IOException { this(gateways, 0); }

    Balancer(List<URI> gateways, int port) throws IOException {
        this.gateways = List.copyOf(gateways);
        this.listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().name("balancer").start(this::accept);
    }

    public URI endpoint() { return URI.create("http://127.0.0.1:" + listener.getLocalPort()); }

    /** How often a gateway did not take a connection, and another one was asked. */
    public int refused() { return refused.get(); }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> serve(client));
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    throw new UncheckedIOException("the balancer cannot accept", e);
                }
            }
        }
    }

    private void serve(Socket client) {
        open.add(client);
        try (client) {
            int first = next.getAndIncrement();
            for (int tries = 0; tries < gateways.size(); tries++) {
                URI gateway = gateways.get(Math.floorMod(first + tries, gateways.size()));
                Socket server = new Socket();
                open.add(server);
                try (server) {
                    server.connect(new InetSocketAddress(gateway.getHost(), gateway.getPort()), CONNECT_MILLIS);
                    Thread.ofVirtual().start(() -> passRequests(client, server));
                    server.getInputStream().transferTo(client.getOutputStream());
                    return;
                } catch (ConnectException | SocketTimeoutException e) {
                    // This one is gone: the next.
                    refused.incrementAndGet();
                } finally {
                    open.remove(server);
                }
            }
        } catch (IOException e) {
            // Whoever was connected sees its connection end, which is all that a balancer says.
            log.debug("a connection through the balancer broke", e);
        } finally {
            open.remove(client);
        }
    }

    /** However the client's side ends, the gateway is told that no more comes, and may still answer. */
    private static void passRequests(Socket client, Socket server) {
        try (Closeable _ = server::shutdownOutput) {
            client.getInputStream().transferTo(server.getOutputStream());
        } catch (IOException e) {
            log.debug("a connection through the balancer broke", e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : open) {
            socket.close();
        }
    }
}
