package dev.rumor.maelstrom;

import dev.rumor.host.HostContract;
import dev.rumor.host.ProtocolNode;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.MalformedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/// Runs [HostContract] on pipes. Under Maelstrom all members are known from the start and there are no
/// connections, so a ping takes the place of a new connection.
class MaelstromProcessTest extends HostContract {

    private static final List<String> MEMBERS = List.of("n1", "n2", "n3");
    private static final MaelstromHost.Options OPTIONS =
            new MaelstromHost.Options(Optional.empty(), Duration.ZERO, Duration.ofSeconds(1), 3);

    /// The number of the pings that this test sends.
    private static final long PING = 1_234_567;

    private final Map<String, LineInput> inputs = new ConcurrentHashMap<>();

    private record RunningHost(String name, LineInput input, Thread thread) implements Host {
        @Override
        public void stop() {
            input.close();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    protected Host start(ProtocolNode node) {
        String name = MEMBERS.get(inputs.size());
        LineInput input = new LineInput();
        inputs.put(name, input);
        input.put("{'src':'c0','dest':'%s','body':{'type':'init','msg_id':1,'node_id':'%s','node_ids':%s}}"
                .formatted(name, name, "['n1','n2','n3']")
                .replace('\'', '"'));
        Thread thread = Thread.ofPlatform().name("test-" + name).start(() -> run(node, input));
        return new RunningHost(name, input, thread);
    }

    @Override
    protected Host start(ProtocolNode node, Host other) {
        RunningHost running = (RunningHost) start(node);
        ping(running.name, ((RunningHost) other).name);
        ping(((RunningHost) other).name, running.name);
        return running;
    }

    private void ping(String from, String to) {
        JsonValue ping = GossipEncoder.body(
                java.util.stream.Stream.of(GossipEncoder.part(new Message.Ping(PING), new HashMap<>())), 0);
        inputs.get(to).put(Envelope.line(from, to, ping));
    }

    private void run(ProtocolNode node, LineInput input) {
        try {
            MaelstromProcess.run(OPTIONS, settings -> new PingDetector(node), input, new LineRouter(), message -> {});
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /// Reports the first message of a peer, a ping, as a new connection.
    private static final class PingDetector extends ProtocolNode {
        private final ProtocolNode node;

        PingDetector(ProtocolNode node) {
            super(node.settings(), new SplittableRandom(0));
            this.node = node;
        }

        @Override
        public List<Effect> handle(Event event, long now) {
            boolean isNew = event instanceof Event.Received received
                    && received.message().equals(new Message.Ping(PING));
            return node.handle(isNew ? new Event.Connected(((Event.Received) event).link(), false) : event, now);
        }

        @Override
        public Status status() {
            return node.status();
        }

        @Override
        public int activeMembers() {
            return node.activeMembers();
        }

        @Override
        public boolean isIdle() {
            return node.isIdle();
        }
    }

    /// The standard output of a node. Passes each line to its recipient.
    private final class LineRouter extends ByteArrayOutputStream {
        @Override
        public void flush() throws IOException {
            String line = toString(StandardCharsets.UTF_8);
            reset();
            try {
                LineInput input = inputs.get(Envelope.read(line).dest());
                if (input != null) {
                    input.put(line.strip());
                }
            } catch (MalformedException invalid) {
                throw new IOException(invalid);
            }
        }
    }

    /// The standard input of a node.
    private static final class LineInput extends InputStream {
        private static final int END = -1;

        private final BlockingQueue<Integer> bytes = new LinkedBlockingQueue<>();

        void put(String line) {
            List<Integer> all = new ArrayList<>();
            for (byte each : (line + "\n").getBytes(StandardCharsets.UTF_8)) {
                all.add(each & 0xff);
            }
            synchronized (bytes) {
                bytes.addAll(all); // keeps the lines of two writers apart
            }
        }

        @Override
        public int read() throws IOException {
            try {
                return bytes.take();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        /// Returns the available bytes without waiting for more, like a pipe.
        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            int first = read();
            if (first == END) {
                return END;
            }
            to[offset] = (byte) first;
            int count = 1;
            for (Integer next = bytes.peek(); count < length && next != null && next != END; next = bytes.peek()) {
                to[offset + count++] = bytes.remove().byteValue();
            }
            return count;
        }

        @Override
        public void close() {
            bytes.add(END);
        }
    }
}
