package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Address;
import dev.rumor.node.TestTimeout;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Reads server-sent events.
final class EventStreamClient implements AutoCloseable {

    private final Socket socket;
    private final BufferedReader lines;
    private String id = "";

    /// Uses HTTP/1.0, because its responses have no chunks.
    ///
    /// @param lastId the id of the last event that the client has received; may be empty
    EventStreamClient(Address address, String path, String lastId) throws IOException {
        socket = new Socket("127.0.0.1", address.port());
        socket.setSoTimeout((int) TestTimeout.LIMIT.toMillis());
        String lastEvent = lastId.isEmpty() ? "" : "Last-Event-ID: " + lastId + "\r\n";
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.0\r\nHost: x\r\nAccept: text/event-stream\r\n" + lastEvent + "\r\n")
                        .getBytes(UTF_8));
        lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        assertThat(lines.readLine()).isEqualTo("HTTP/1.1 200 OK");
    }

    /// The lines of the next event that has data, without comments.
    List<String> event() throws IOException {
        List<String> event = new ArrayList<>();
        while (event.isEmpty() || !event.getLast().startsWith("data: ")) {
            String line = lines.readLine();
            if (line.isEmpty()) {
                event.clear();
            } else if (!line.startsWith(":")) {
                event.add(line);
                id = line.startsWith("id: ") ? line.substring("id: ".length()) : id;
            }
        }
        return event;
    }

    /// The data of the next event.
    JsonNode next() throws IOException {
        return HttpTestClient.json(event().getLast().substring("data: ".length()));
    }

    /// The id of the last event.
    String id() {
        return id;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
