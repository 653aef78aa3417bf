package dev.rumor.trial;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Receives new records from `/v1/stream`.
final class StreamReader implements AutoCloseable {

    private static final Pattern ID = Pattern.compile("\"id\":\"[^/]+/([0-9a-z]+)\"");

    private final Socket socket;
    private volatile long received;
    private volatile boolean isOutOfOrder;
    private long last;

    /// @param reads false for a client that opens the stream but never reads
    StreamReader(int port, boolean reads) throws IOException {
        socket = new Socket("127.0.0.1", port);
        socket.getOutputStream().write("GET /v1/stream HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(US_ASCII));
        // The daemon sends this line when the start position of the stream is fixed. No later record can be missed.
        BufferedReader lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        if (!lines.readLine().contains(" 200 ")) {
            throw new IOException("the daemon did not open a stream");
        }
        if (reads) {
            Thread.ofVirtual().start(() -> read(lines));
        }
    }

    private void read(BufferedReader lines) {
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher id = ID.matcher(line);
                if (line.startsWith("data: ") && id.find()) {
                    receive(Long.parseLong(id.group(1), Character.MAX_RADIX));
                }
            }
        } catch (IOException closed) {
            return;
        }
    }

    private void receive(long number) {
        isOutOfOrder |= last > 0 && number != last + 1;
        last = number;
        received++;
    }

    /// Waits for this many records. Returns false if any is missing or out of order.
    boolean awaitAll(long records) {
        await().until(() -> received >= records || isOutOfOrder);
        return !isOutOfOrder && received == records;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
