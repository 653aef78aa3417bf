package dev.rumor.trial.micro;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.PeerCodec;
import dev.rumor.wire.peers.RunsFrame;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RecordScanner;
import dev.rumor.wire.records.RunCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/// The steps of a run from its origin to a subscriber. The results are nanoseconds per record.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(RunBenchmark.RECORDS)
@Fork(1)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 5, time = 400, timeUnit = TimeUnit.MILLISECONDS)
public class RunBenchmark {
    static final int RECORDS = 64;

    @Param({"64", "1024"})
    public int payloadBytes;

    private byte[] payload;
    private Message.Runs message;
    private ByteBuffer frame;

    @Setup
    public void prepare() {
        payload = new byte[payloadBytes];
        message = new Message.Runs(new Message.Delivery(false, false), List.of(encodeRun()));
        frame = ByteBuffer.allocateDirect(RunsFrame.size(message));
        encodeFrame();
    }

    @Benchmark
    public Run encodeRun() {
        List<byte[]> records = new ArrayList<>(RECORDS);
        while (records.size() < RECORDS) {
            records.add(RecordCodec.encode("orders", payload));
        }
        return RunCodec.encode(
                new Effect.AppendOwn(new Origin("n1", 1), Position.START, 1, RECORDS, List.of(new Run.Draft(records))));
    }

    @Benchmark
    public void encodeFrame() {
        RunsFrame.encode(message, frame.clear());
    }

    @Benchmark
    public Message decodeFrame() throws MalformedException {
        return PeerCodec.decode(frame.position(Framing.LENGTH_BYTES));
    }

    @Benchmark
    public void decodeRecords(Blackhole subscriber) {
        RecordScanner scanner = new RecordScanner(message.runs().getFirst());
        while (scanner.moveAfter(0)) {
            subscriber.consume(scanner.topic());
            subscriber.consume(scanner.copyPayload());
        }
    }
}
