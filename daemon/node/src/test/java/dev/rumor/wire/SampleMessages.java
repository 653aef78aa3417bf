package dev.rumor.wire;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// One message of each type, with a value in each field.
public final class SampleMessages {
    public static final Origin ORIGIN = new Origin("web-1", 0x7afe0001);
    public static final Origin OTHER = new Origin("db", 7);
    public static final long MILLIS = 1_763_600_000_123L;
    public static final long CLOCK = MILLIS << 16 | 7;

    /// The number of the first record of [#ORIGIN].
    public static final long FIRST = MILLIS << Position.CLOCK_SHIFT;

    static final Member MEMBER =
            new Member(ORIGIN, 3, true, MILLIS, true, List.of("10.0.0.1:7400", "[::1]:7400"), "0.1.0");

    private static final Position EARLY = new Position(FIRST, -2);
    private static final Position LATE = new Position(FIRST + 41, 0x0123456789abcdefL);

    public static final List<Message> ALL = List.of(
            new Message.DirectoryQuery("rumor", 2, ORIGIN),
            new Message.DirectoryStatus(LATE, true),
            new Message.Hello("rumor", 2, ORIGIN, -3, MILLIS, true, 77, "0.1.0", ClusterVersion.FIRST, null),
            new Message.Refusal(Message.Refusal.Reason.NAME_IN_USE, "web-1 is in use, déjà", "db"),
            new Message.Ping(7),
            new Message.Pong(8),
            new Message.Entries(
                    List.of(
                            MEMBER,
                            new Absence(OTHER, 5),
                            new Removal(OTHER, Removal.Reason.EVICTED, MILLIS, FIRST),
                            new Branch(ORIGIN, LATE)),
                    true),
            new Message.Attach(Message.TreeLink.BACKUP),
            new Message.Runs(new Message.Delivery(true, true), runs()),
            new Message.Fetch(List.of(
                    new Message.Missing(ORIGIN, EARLY, FIRST + 900), new Message.Missing(OTHER, Position.START, 1))),
            new Message.Unavailable(ORIGIN, EARLY, LATE, true),
            new Message.Digest(Long.MAX_VALUE, 1, -2, 3),
            new Message.Vector(
                    List.of(
                            new Message.Stored(ORIGIN, LATE, LATE, 3, -7),
                            new Message.Stored(OTHER, LATE, EARLY, 2, 7),
                            new Message.Stored(OTHER, LATE, Position.START, 0, 0)),
                    true,
                    true,
                    true),
            new Message.History(ORIGIN, List.of(EARLY, LATE), List.of(new Gap(Position.START, EARLY))),
            new Message.Receipts(List.of(
                    new Message.Receipt(OTHER, 3, 1, ORIGIN, LATE),
                    new Message.Receipt(ORIGIN, 4, 2, OTHER, EARLY),
                    new Message.Receipt(OTHER, 3, 1, OTHER, EARLY))),
            new Message.Commits(List.of(new Message.Commit(ORIGIN, LATE, 3, -7, true))),
            new Message.StatusQuery(9, ORIGIN, FIRST),
            new Message.Heartbeat(1_000_001, 900_001, 40_000, Message.Hearing.BOTH_WAYS, true, 4_000, -5, true),
            new Message.Reports(
                    List.of(new Report(
                            ORIGIN,
                            7,
                            Report.Phase.RESTARTING,
                            List.of(new Report.Contact(new Origin("db", 3), Report.State.BROKEN, 6, 1_000, 250)),
                            new HealthNotice(
                                    true,
                                    List.of(new HealthNotice.Item(-9, HealthNotice.State.CRITICAL, "status 503"))),
                            "c2lnbmF0dXJl")),
                    true,
                    List.of(new Message.Countdown(new Origin("db", 3), 1_750)),
                    List.of(new Origin("db", 3)),
                    List.of(-5L, 8L)),
            new Message.ReportIds(Message.ReportIds.Purpose.REQUEST, List.of(-5L, 8L)),
            new Message.EntryIds(true, List.of(new Message.EntryId(ORIGIN, MILLIS, -5))),
            new Message.Subscribe(List.of(new Message.Wanted(ORIGIN, LATE)), true),
            new Message.InTransit(),
            new Message.Claim(
                    new Message.Claimant(ORIGIN, 7, -3, "10.0.0.2:7400", MILLIS, true, true, MILLIS + 1, true),
                    5,
                    -9,
                    "AQID"),
            new Message.Relayed(
                    OTHER,
                    ORIGIN,
                    1,
                    new Message.Statements(
                            List.of(new Message.Receipt(OTHER, 3, 1, ORIGIN, LATE)),
                            List.of(new Message.Commit(OTHER, EARLY, 3, -7, true)),
                            List.of(ORIGIN),
                            List.of(new Message.Removed(ORIGIN, 1_800_000_000_000L)),
                            List.of(new Message.Trimmed(ORIGIN, FIRST))),
                    "c2lnbmF0dXJl"),
            new Message.Checkpoint(
                    41,
                    true,
                    List.of(new Message.Mark(ORIGIN, LATE, FIRST), new Message.Mark(OTHER, Position.START, 0))),
            new Message.CheckpointReceipts(List.of(
                    new Message.CheckpointReceipt(41, List.of(-5L, 6L), List.of()),
                    new Message.CheckpointReceipt(
                            40, List.of(7L), List.of(new Message.Receipt(OTHER, 3, 1, ORIGIN, Position.START))))),
            new Message.Summary(Message.Subject.MEMBERS, List.of(-1L, 0L, 2L), true),
            new Message.StatusAnswer(9, true, 2, List.of("db", "web-2")),
            new Message.Query(-7, 72, 1, new Message.Content(new byte[] {10, 1, 97})),
            new Message.QueryAnswer(-7, 3, new Origin("db", 1), new Message.Content(new byte[] {4}), "c2ln"),
            new Message.AccessSync(new Message.Content(new byte[] {5})),
            new Message.StateSync(new byte[] {1, 2, 3}));

    private SampleMessages() {}

    /// Two consecutive runs.
    private static List<Run> runs() {
        Run first = run(FIRST, "one", "", "three");
        return List.of(first, run(first.end(), first.end().number() + 1, "four"));
    }

    /// A run with these texts as records of the topic `t`.
    public static Run run(long first, String... texts) {
        return run(Position.START, first, texts);
    }

    private static Run run(Position previous, long first, String... texts) {
        return encode(
                previous,
                first,
                List.of(texts).stream().map(SampleMessages::record).toList());
    }

    public static byte[] record(String text) {
        return RecordCodec.encode("t", text.getBytes(StandardCharsets.UTF_8));
    }

    public static Run encode(Position previous, long first, List<byte[]> records) {
        return RunCodec.encode(new Effect.AppendOwn(ORIGIN, previous, first, CLOCK, List.of(new Run.Draft(records))));
    }
}
