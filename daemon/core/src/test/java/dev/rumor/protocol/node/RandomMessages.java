package dev.rumor.protocol.node;

import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Refusal;
import dev.rumor.protocol.message.Message.TreeLink;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/// Generates messages of all types. Their content is partly correct, so that they have an effect, and partly
/// extreme or contradictory.
final class RandomMessages {

    private static final long[] EXTREMES = {Long.MIN_VALUE, -1, 0, Position.MAX_NUMBER, 1L << 62, Long.MAX_VALUE};

    final SplittableRandom random;
    private final TestHost target;

    /// @param target the host of the node that gets the messages
    RandomMessages(TestHost target, long seed) {
        this.target = target;
        this.random = new SplittableRandom(seed);
    }

    private boolean isRare() {
        return random.nextInt(10) == 0;
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private <T> List<T> some(Supplier<T> value) {
        List<T> values = new ArrayList<>();
        for (int k = random.nextInt(4); k > 0; k--) {
            values.add(value.get());
        }
        return values;
    }

    // --- values

    /// Any number that a message can contain.
    private long number() {
        return isRare() ? EXTREMES[random.nextInt(EXTREMES.length)] : random.nextInt(30);
    }

    private String name() {
        return isRare() ? target.settings.name() : "peer-" + random.nextInt(6);
    }

    private Origin origin() {
        Origin own = target.origin();
        return isRare() && own != null ? own : new Origin(name(), isRare() ? Origin.MAX_TAG : random.nextInt(2));
    }

    private Position position() {
        long number = isRare() ? Position.MAX_NUMBER - random.nextInt(3) : random.nextInt(30);
        return random.nextInt(4) == 0 ? Position.START : new Position(number, random.nextInt(3));
    }

    /// Often a position that the node has.
    private Position position(Origin origin) {
        List<Run> runs = target.runs(origin);
        return runs.isEmpty() || isRare() ? position() : oneOf(runs).end();
    }

    /// Often the run that the node needs next.
    private Run run() {
        Origin origin = origin();
        List<Run> runs = target.runs(origin);
        Position last = runs.isEmpty() ? Position.START : runs.getLast().end();
        Position previous = random.nextInt(3) == 0 ? position(origin) : last;
        int[] lengths = new int[1 + random.nextInt(3)];
        lengths[0] = random.nextInt(500);
        long highest = Position.MAX_NUMBER - lengths.length;
        long first = random.nextInt(50) == 0 ? highest : previous.number() + 1 + random.nextInt(2);
        return first > highest || first <= previous.number()
                ? TestHost.run(origin, Position.START, 1, number(), lengths)
                : TestHost.run(origin, previous, first, number(), lengths);
    }

    private Gap gap() {
        Position after = new Position(random.nextInt(30), random.nextInt(3));
        return new Gap(after, new Position(isRare() ? Position.MAX_NUMBER : after.number() + 1, random.nextInt(3)));
    }

    private Entry entry() {
        return switch (random.nextInt(8)) {
            case 0 -> new Absence(origin(), 1 + (number() & Member.MAX_VERSION - 1));
            case 1 -> new Removal(origin(), oneOf(List.of(Removal.Reason.values())), number(), number());
            case 2 -> {
                Origin origin = origin();
                yield new Branch(origin, position(origin));
            }
            default -> member();
        };
    }

    private Member member() {
        long version = isRare() ? Member.MAX_VERSION : 1 + random.nextInt(30);
        return new Member(
                        origin(),
                        version,
                        random.nextBoolean(),
                        number(),
                        random.nextBoolean(),
                        List.of("x:1"),
                        isRare() ? "?" : TestHost.SOFTWARE)
                .withDetails(details());
    }

    private Details details() {
        String name = oneOf(List.of(Details.ZONE, Details.BEHIND, Details.TOO_SMALL, Details.DISK, Details.STOPPED));
        return random.nextBoolean() ? Details.NONE : Details.NONE.with(name, Long.toString(number()));
    }

    private Message.Stored stored() {
        Origin origin = origin();
        return new Message.Stored(origin, position(origin), position(origin), (int) number(), (int) number());
    }

    private Message.Missing missing() {
        Origin origin = origin();
        return new Message.Missing(origin, position(origin), number());
    }

    private Message.Receipt receipt() {
        Origin origin = origin();
        return new Message.Receipt(origin(), number(), number(), origin, position(origin));
    }

    private Message.Commit commit() {
        Origin own = target.origin();
        Origin origin = own != null && random.nextBoolean() ? own : origin();
        return new Message.Commit(origin, position(origin), (int) number(), (int) number(), random.nextBoolean());
    }

    // --- messages

    Message.Hello hello() {
        return new Message.Hello(
                random.nextInt(20) == 0 ? "other" : target.settings.cluster(),
                random.nextInt(20) == 0 ? (int) number() : Message.PROTOCOL,
                origin(),
                random.nextInt(3),
                number(),
                random.nextBoolean(),
                number(),
                isRare() ? "" : TestHost.SOFTWARE,
                isRare() ? oneOf(BothVersions.versions()) : target.node.status().clusterVersion(),
                random.nextBoolean() ? claim() : null);
    }

    private Message.Claim claim() {
        return new Message.Claim(
                new Message.Claimant(
                        origin(),
                        random.nextInt(3),
                        random.nextInt(3),
                        "host:1",
                        number(),
                        random.nextBoolean(),
                        random.nextBoolean(),
                        number(),
                        isRare()),
                number(),
                random.nextInt(3),
                "");
    }

    /// Often the answer to the last heartbeat of the node.
    private Message heartbeat() {
        List<Message.Heartbeat> sent = target.sent(Message.Heartbeat.class);
        return new Message.Heartbeat(
                number(),
                sent.isEmpty() || isRare() ? number() : sent.getLast().stamp(),
                number(),
                oneOf(List.of(Message.Hearing.values())),
                random.nextBoolean(),
                (int) number(),
                number(),
                isRare());
    }

    private Message reports() {
        return new Message.Reports(
                some(this::report),
                random.nextBoolean(),
                some(() -> new Message.Countdown(origin(), (int) number())),
                some(this::origin),
                some(this::number));
    }

    private Message reportIds() {
        return new Message.ReportIds(oneOf(List.of(Message.ReportIds.Purpose.values())), some(() -> report().id()));
    }

    private Report report() {
        return new Report(
                origin(),
                isRare() ? Member.MAX_VERSION : 1 + random.nextInt(30),
                oneOf(List.of(Report.Phase.values())),
                some(this::contact),
                "");
    }

    private Report.Contact contact() {
        Origin own = target.origin();
        return new Report.Contact(
                own != null && random.nextBoolean() ? own : origin(),
                oneOf(List.of(Report.State.values())),
                number(),
                number(),
                (int) number());
    }

    Message refusal() {
        return new Refusal(oneOf(List.of(Refusal.Reason.values())), "no", isRare() ? "" : name());
    }

    Message next() {
        return switch (random.nextInt(31)) {
            case 0 ->
                new Message.DirectoryQuery(
                        target.settings.cluster(), Message.PROTOCOL, origin(), random.nextBoolean() ? claim() : null);
            case 1 -> new Message.DirectoryStatus(position(), random.nextBoolean());
            case 2 -> hello();
            case 3 -> new Message.Ping(number());
            case 4 -> new Message.Pong(number());
            case 5 -> new Message.Entries(some(this::entry), random.nextBoolean());
            case 6 -> new Message.Attach(oneOf(List.of(TreeLink.values())), random.nextBoolean());
            case 7, 8 ->
                new Message.Runs(new Message.Delivery(random.nextBoolean(), random.nextBoolean()), some(this::run));
            case 9 -> new Message.Fetch(some(this::missing));
            case 10, 11 -> {
                Origin origin = origin();
                yield new Message.Unavailable(origin, position(origin), position(), random.nextBoolean());
            }
            case 12 -> new Message.Digest(number(), number(), number(), number());
            case 13 ->
                new Message.Vector(
                        some(this::stored), random.nextBoolean(), random.nextBoolean(), random.nextBoolean());
            case 14 -> {
                Origin origin = origin();
                yield new Message.History(origin, some(() -> position(origin)), some(this::gap));
            }
            case 15 -> new Message.Receipts(some(this::receipt));
            case 16 -> new Message.Commits(some(this::commit));
            case 17 -> new Message.StatusQuery(number(), origin(), number());
            case 18 -> new Message.StateSync(new byte[random.nextInt(9)]);
            case 19 ->
                new Message.Subscribe(some(() -> new Message.Wanted(origin(), position())), random.nextBoolean());
            case 20 -> new Message.InTransit();
            case 21 ->
                new Message.Relayed(
                        origin(),
                        origin(),
                        (int) number(),
                        new Message.Statements(
                                some(this::receipt),
                                some(this::commit),
                                some(this::origin),
                                random.nextBoolean() ? List.of() : List.of(new Message.Removed(origin(), number())),
                                some(() -> new Message.Trimmed(origin(), number()))),
                        "");
            case 22 ->
                new Message.Checkpoint(
                        number(), random.nextBoolean(), some(() -> new Message.Mark(origin(), position(), number())));
            case 23 ->
                new Message.CheckpointReceipts(
                        some(() -> new Message.CheckpointReceipt(number(), some(this::number), some(this::receipt))));
            case 24 ->
                new Message.Summary(
                        oneOf(List.of(Message.Subject.values())), List.of(number(), number()), random.nextBoolean());
            case 26 -> claim();
            case 27, 28 -> heartbeat();
            case 30 ->
                new Message.EntryIds(
                        random.nextBoolean(),
                        some(() -> new Message.EntryId(origin(), random.nextInt(30), (int) number())));
            case 29 -> random.nextBoolean() ? reports() : reportIds();
            default -> new Message.StatusAnswer(number(), random.nextBoolean(), (int) number(), List.of());
        };
    }
}
