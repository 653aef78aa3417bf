package dev.rumor.trial.broadcasts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.bench.HttpAnswer;
import dev.rumor.bench.LoadConnection;
import dev.rumor.client.Address;
import dev.rumor.client.security.Token;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.StringJoiner;

/// HTTP without TLS, with a token. Each connection has one request at a time, and the subscribers read server-sent
/// events. The clients share the cores with the daemons, so they only find the payloads, and parse no JSON.
final class HttpClients extends Clients {

    private static final int CONNECTIONS = 32;

    /// The Java clients of Rumor and of JetStream have as many records in flight.
    private static final int BATCH = 1_024;

    private static final String PAYLOAD = "\"payload\":\"";

    private final Queue<LoadConnection> idle = new ArrayDeque<>();
    private final Queue<LoadConnection> busy = new ArrayDeque<>();
    private final String headers;
    private final boolean sendsBatches;

    HttpClients(Deliveries deliveries, List<Address> nodes, Path token, boolean sendsBatches) throws IOException {
        super(deliveries);
        this.sendsBatches = sendsBatches;
        headers = " HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer "
                + Token.read(token).bearer() + "\r\n";
        while (idle.size() < (sendsBatches ? 1 : CONNECTIONS)) {
            Selector selector = Selector.open();
            LoadConnection connection = new LoadConnection(nodes.getFirst(), selector, this);
            open.addAll(List.of(selector, connection));
            idle.add(connection);
        }
        for (int k = 0; k < deliveries.subscribers.size(); k++) {
            subscribe(nodes.get(k + 1), deliveries.subscribers.get(k));
        }
    }

    private void subscribe(Address node, Deliveries.Subscriber subscriber) throws IOException {
        Socket socket = new Socket(node.host(), node.port());
        open.add(socket);
        socket.getOutputStream().write(("GET /v1/stream" + headers + "\r\n").getBytes(ISO_8859_1));
        InputStream in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
        // The daemon answers when the start position of the stream is fixed.
        String status = readLine(in);
        if (!status.contains(" 200 ")) {
            throw new IOException("the daemon did not open a stream: " + status);
        }
        for (String header = status; !header.isEmpty(); ) {
            header = readLine(in);
        }
        deliveries.startThread(() -> {
            for (String rest = ""; ; readLine(in)) {
                byte[] chunk = new byte[Integer.parseInt(readLine(in), 16)];
                rest = deliver(
                        rest + new String(chunk, 0, in.readNBytes(chunk, 0, chunk.length), ISO_8859_1), subscriber);
            }
        });
    }

    /// Returns the incomplete last line.
    private static String deliver(String text, Deliveries.Subscriber subscriber) {
        int line = 0;
        for (int end = text.indexOf('\n'); end >= 0; line = end + 1, end = text.indexOf('\n', line)) {
            int field = text.startsWith("data: ", line) ? text.indexOf(PAYLOAD, line, end) : -1;
            if (field >= 0) {
                int start = field + PAYLOAD.length();
                subscriber.accept(text, start, text.indexOf('"', start));
            }
        }
        return text.substring(line);
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the daemon has closed the stream");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    void send() throws IOException {
        if (idle.isEmpty()) {
            confirmOldest();
        }
        String body = sendsBatches ? nextBatch() : nextText();
        LoadConnection connection = idle.remove();
        connection.send("POST " + (sendsBatches ? "/v1/broadcasts" : "/v1/broadcast?topic=t") + headers
                + "Content-Length: " + body.length() + "\r\n\r\n" + body);
        busy.add(connection);
    }

    private String nextBatch() {
        StringJoiner batch = new StringJoiner(",", "[", "]");
        for (int k = 0; k < BATCH; k++) {
            batch.add("{\"topic\":\"t\"," + PAYLOAD + nextText() + "\"}");
        }
        return batch.toString();
    }

    private String nextText() {
        return new String(deliveries.nextPayload(), ISO_8859_1);
    }

    private void confirmOldest() throws IOException {
        HttpAnswer answer = busy.element().await();
        if (answer.status() != 201) {
            throw new IOException("the daemon answered with " + answer.summary());
        }
        idle.add(busy.remove());
    }

    @Override
    void confirm() throws IOException {
        while (!busy.isEmpty()) {
            confirmOldest();
        }
    }
}
