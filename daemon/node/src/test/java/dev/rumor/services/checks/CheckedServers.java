package dev.rumor.services.checks;

import dev.rumor.client.CheckDefinition;
import dev.rumor.net.CheckProbe;
import dev.rumor.net.CheckProbe.Result;
import dev.rumor.services.registry.TargetPolicy;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.net.ServerSocketFactory;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLSocket;

/// Servers on loopback with prepared answers, and checks of them. The only known host name is `app.test`.
final class CheckedServers implements AutoCloseable {

    static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    static final String OK = "HTTP/1.1 200 OK\r\n\r\n";

    final TargetPolicy policy = new TargetPolicy(List.of(), false);
    final Map<String, String> environment = new HashMap<>();

    /// Of all servers, in order.
    final List<String> requests = new CopyOnWriteArrayList<>();

    final List<Object> serverNames = new CopyOnWriteArrayList<>();

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final CheckProbe probe = new CheckProbe(loops.next(), NioSocketChannel.class, environment);
    private final List<ServerSocket> servers = new ArrayList<>();

    static String redirect(int code, String location) {
        return "HTTP/1.1 " + code + " Moved\r\nLocation: " + location + "\r\n\r\n";
    }

    int serve(String... answers) throws IOException {
        return serve(ServerSocketFactory.getDefault(), answers);
    }

    /// Returns the port of a server that gives one answer to each connection, and is silent after the last.
    int serve(ServerSocketFactory factory, String... answers) throws IOException {
        ServerSocket server = factory.createServerSocket(0, 8, LOOPBACK);
        servers.add(server);
        Thread.startVirtualThread(() ->
                IntStream.range(0, answers.length).forEach(k -> answer(server, () -> answers[k])));
        return server.getLocalPort();
    }

    private void answer(ServerSocket server, Supplier<String> answer) {
        try (Socket socket = server.accept()) {
            requests.add(read(new DataInputStream(socket.getInputStream())));
            if (socket instanceof SSLSocket tls) {
                serverNames.addAll(((ExtendedSSLSession) tls.getSession()).getRequestedServerNames());
            }
            socket.getOutputStream().write(answer.get().getBytes(StandardCharsets.UTF_8));
        } catch (IOException closed) {
            // The check or the test has ended.
        }
    }

    private static String read(DataInputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        Matcher length = Pattern.compile("Content-Length: (\\d+)").matcher(head);
        return head
                + new String(
                        in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0), StandardCharsets.UTF_8);
    }

    private static InetAddress[] lookUp(String host) throws UnknownHostException {
        if (!host.equals("app.test")) {
            throw new UnknownHostException(host);
        }
        return new InetAddress[] {LOOPBACK};
    }

    Result run(CheckDefinition check) {
        return run(check, Duration.ofMinutes(1));
    }

    Result run(CheckDefinition check, Duration timeout) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        new CheckAttempts(policy, probe, CheckedServers::lookUp).start(check.withTimeout(timeout), result::complete);
        return result.join();
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket server : servers) {
            server.close();
        }
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
