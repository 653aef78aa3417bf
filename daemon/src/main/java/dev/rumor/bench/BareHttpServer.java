package dev.rumor.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.client.Address;
import dev.rumor.tcp.channel.EventLoops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A program that answers each `GET` and each `PUT` with a fixed response. It only decodes and encodes HTTP, so it
/// shows the limit for a server on Netty. It runs in a separate process, like a daemon.
@NullMarked
public final class BareHttpServer {

    private static final String NAME = "bare Netty";
    private static final String HOST = "127.0.0.1";

    private BareHttpServer() {}

    /// Sets the key on the model, and starts a server that repeats the responses of the model.
    ///
    /// @throws IOException with a sentence for the user if the server does not start, or sends other bytes
    public static KeyServer start(Processes processes, KeyServer model, String key, String value) throws IOException {
        model.put(key, value);
        // The second response is that for a key that exists.
        HttpAnswer put = model.put(key, value);
        HttpAnswer get = model.get(key);
        model.checkGet(get, value);
        List<String> program = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+DisplayVMOutputToStderr",
                "-cp",
                System.getProperty("java.class.path"),
                BareHttpServer.class.getName());
        Process process = processes.start(program, Redirect.PIPE, save(get, processes), save(put, processes));
        String port = process.inputReader(ISO_8859_1).readLine();
        if (port == null || !port.matches("[0-9]+")) {
            throw new IOException(NAME + " did not start: " + processes.lastError(process));
        }
        KeyServer server = KeyServer.withRoutesOfRumor(NAME, process.toHandle(), Address.parse(HOST + ":" + port));
        if (!server.get(key).equals(get) || !server.put(key, value).equals(put)) {
            throw new IOException(NAME + " does not send the same bytes as " + model.name());
        }
        return server;
    }

    private static String save(HttpAnswer answer, Processes processes) throws IOException {
        Path file = Files.createTempFile(processes.directory(), "response", ".http");
        return Files.writeString(file, answer.text(), ISO_8859_1).toString();
    }

    /// Prints the port, and runs until the end of standard input.
    ///
    /// @param arguments the files with the responses to `GET` and `PUT`
    public static void main(String[] arguments) throws IOException {
        // Without a configuration, Logback writes to standard output, which must contain only the port.
        PrintStream out = System.out;
        System.setOut(System.err);
        FullHttpResponse get = load(Path.of(arguments[0]));
        FullHttpResponse put = load(Path.of(arguments[1]));
        EventLoops loops = EventLoops.acquire();
        Channel server = new ServerBootstrap()
                .group(loops.next().parent())
                .channel(loops.transport.serverChannel())
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel accepted) {
                        accepted.pipeline().addLast(new HttpServerCodec(), new Responder(get, put));
                    }
                })
                .bind(HOST, 0)
                .syncUninterruptibly()
                .channel();
        out.println(((InetSocketAddress) server.localAddress()).getPort());
        System.in.read();
    }

    private static FullHttpResponse load(Path file) throws IOException {
        String[] parts = Files.readString(file, ISO_8859_1).split("\r\n\r\n", 2);
        List<String> head = parts[0].lines().toList();
        ByteBuf body = Unpooled.directBuffer().writeBytes(parts[1].getBytes(ISO_8859_1));
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.parseLine(head.getFirst().split(" ", 2)[1]),
                Unpooled.unreleasableBuffer(body));
        for (String line : head.subList(1, head.size())) {
            String[] header = line.split(": ", 2);
            response.headers().add(AsciiString.of(header[0]), AsciiString.of(header[1]));
        }
        return response;
    }

    private static final class Responder extends SimpleChannelInboundHandler<HttpObject> {
        private final FullHttpResponse get;
        private final FullHttpResponse put;
        private boolean isPut;

        private Responder(FullHttpResponse get, FullHttpResponse put) {
            this.get = get;
            this.put = put;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
            if (part instanceof HttpRequest request) {
                isPut = request.method().equals(HttpMethod.PUT);
            }
            if (part instanceof LastHttpContent) {
                FullHttpResponse model = isPut ? put : get;
                context.writeAndFlush(
                        new DefaultFullHttpResponse(
                                model.protocolVersion(),
                                model.status(),
                                model.content().duplicate(),
                                model.headers(),
                                model.trailingHeaders()),
                        context.voidPromise());
            }
        }
    }
}
