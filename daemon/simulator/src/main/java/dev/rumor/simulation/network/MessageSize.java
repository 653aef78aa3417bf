package dev.rumor.simulation.network;

import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/// Estimates the size of an encoded message in bytes, including the length prefix. It does not encode the
/// message, because the simulator does not depend on protobuf.
///
/// A message contains each origin only once, in a table to which its other parts refer.
public final class MessageSize {

    private static final int MESSAGE = 6;

    /// A nested message has a tag and a length.
    private static final int NESTED = 2;

    private static final int BOOL = 2;
    private static final int FIXED32 = 5;
    private static final int FIXED64 = 9;

    /// A record number consists of the time in milliseconds and 20 more bits.
    private static final int NUMBER = 9;

    private static final int POSITION = NESTED + NUMBER + FIXED64;

    /// The tag of an origin, and the lengths of its parts.
    private static final int ORIGIN_OVERHEAD = 6;

    private static final int ORIGIN_REFERENCE = 4;

    /// An Ed25519 signature in Base64.
    private static final int SIGNATURE = NESTED + 88;

    private MessageSize() {}

    public static int of(Message message) {
        return MESSAGE + body(message);
    }

    private static int claim(Message.Claim claim) {
        return claim == null
                ? 0
                : 2 * NESTED
                        + FIXED32
                        + BOOL
                        + 3 * FIXED64
                        + claim.claimant().address().length()
                        + claim.signature().length();
    }

    private static int body(Message message) {
        return switch (message) {
            case Message.DirectoryQuery it ->
                claim(it.claim()) + NESTED + it.cluster().length() + 2 + origin(it.origin());
            case Message.DirectoryStatus _ -> POSITION + BOOL;
            case Message.Hello it ->
                claim(it.claim())
                        + 2 * NESTED
                        + it.cluster().length()
                        + it.software().length()
                        + 2
                        + origin(it.origin())
                        + 2 * FIXED64
                        + NUMBER
                        + BOOL;
            case Message.Refusal it ->
                2 * NESTED + it.text().length() + it.name().length() + 2;
            case Message.Claim it ->
                claim(it) + FIXED64 + ORIGIN_OVERHEAD + it.claimant().name().length();
            case Message.Ping _, Message.Pong _, Message.Attach _, Message.InTransit _ -> 2;
            case Message.Subscribe _,
                    Message.Relayed _,
                    Message.Checkpoint _,
                    Message.CheckpointReceipts _,
                    Message.Summary _ -> routes(message);
            case Message.Entries it -> BOOL + sum(it.entries(), MessageSize::entry);
            case Message.EntryIds it -> BOOL + sum(it.ids(), each -> NESTED + origin(each.origin()) + NUMBER + FIXED32);
            case Message.Heartbeat _ -> 3 * FIXED32 + 2 * BOOL + 3 + FIXED64;
            case Message.Reports it -> reports(it);
            case Message.ReportIds it -> BOOL + NESTED + Long.BYTES * it.ids().size();
            case Message.Runs it -> runs(it);
            case Message.Fetch it -> sum(it.missing(), each -> NESTED + origin(each.origin()) + POSITION + NUMBER);
            case Message.Unavailable it -> origin(it.origin()) + 2 * POSITION + BOOL;
            case Message.Digest _ -> 3 * FIXED64 + BOOL;
            case Message.Vector it ->
                BOOL + sum(it.stored(), each -> NESTED + origin(each.origin()) + POSITION + NUMBER + FIXED32);
            case Message.History it -> origin(it.origin()) + it.positions().size() * POSITION;
            case Message.Receipts it -> receipts(it.receipts());
            case Message.Commits it -> sum(it.commits(), each -> NESTED + origin(each.origin()) + 2 * NUMBER + FIXED32);
            case Message.StatusQuery it -> NUMBER + origin(it.origin()) + NUMBER;
            case Message.StatusAnswer it -> NUMBER + BOOL + 3 + texts(it.missing());
            case Message.Query it -> FIXED64 + 2 * BOOL + NESTED + it.content().bytes().length;
            case Message.AccessSync it -> it.content().bytes().length;
            case Message.QueryAnswer it ->
                FIXED64
                        + BOOL
                        + origin(it.member())
                        + NESTED
                        + it.content().bytes().length
                        + it.signature().length();
            case Message.StateSync it -> NESTED + it.content().length;
        };
    }

    private static int routes(Message message) {
        return switch (message) {
            case Message.Subscribe it -> BOOL + sum(it.logs(), each -> NESTED + origin(each.origin()) + POSITION);
            case Message.Relayed it ->
                origin(it.from())
                        + origin(it.to())
                        + BOOL
                        + sum(it.statements().receipts(), each -> NESTED + NUMBER + POSITION + ORIGIN_REFERENCE)
                        + sum(it.statements().commits(), each -> NESTED + POSITION + FIXED32 + ORIGIN_REFERENCE)
                        + sum(it.statements().queried(), each -> ORIGIN_REFERENCE)
                        + sum(it.statements().trimmed(), each -> NESTED + NUMBER + ORIGIN_REFERENCE)
                        + Math.min(SIGNATURE, it.signature().length());
            case Message.Checkpoint it ->
                FIXED64 + BOOL + sum(it.marks(), each -> NESTED + origin(each.origin()) + POSITION);
            case Message.CheckpointReceipts it ->
                sum(
                        it.receipts(),
                        each -> 2 * NESTED
                                + FIXED64
                                + Long.BYTES * each.members().size()
                                + receipts(each.exceptions()));
            case Message.Summary it ->
                2 * BOOL + NESTED + Long.BYTES * it.hashes().size();
            default -> throw new IllegalArgumentException("not a message about routes: " + message);
        };
    }

    private static <T> int sum(List<T> items, ToIntFunction<T> size) {
        int sum = 0;
        for (T each : items) {
            sum += size.applyAsInt(each);
        }
        return sum;
    }

    private static int texts(List<String> texts) {
        return sum(texts, each -> NESTED + each.length());
    }

    private static int entry(Entry entry) {
        int content = switch (entry) {
            case Member it ->
                2 * NUMBER
                        + 2 * BOOL
                        + texts(it.addresses())
                        + NESTED
                        + it.software().length();
            case Absence _ -> NUMBER;
            case Removal _ -> 2 + 2 * NUMBER + FIXED32;
            case Branch _ -> 2 * POSITION;
        };
        return NESTED + origin(entry.origin()) + content;
    }

    private static int reports(Message.Reports message) {
        int sum = BOOL + Long.BYTES * message.recent().size();
        for (Report report : message.reports()) {
            sum += NESTED
                    + origin(report.origin())
                    + NUMBER
                    + report.health().maxBytes()
                    + report.signature().length();
            for (Report.Contact each : report.contacts()) {
                sum += NESTED + origin(each.member()) + 3 + (each.state() == Report.State.HEARD ? 0 : 2 * NUMBER);
            }
        }
        sum += sum(message.countdowns(), each -> NESTED + origin(each.member()) + 3);
        return sum + sum(message.suspects(), MessageSize::origin);
    }

    private static int runs(Message.Runs message) {
        int sum = 2 * BOOL;
        Origin last = null;
        for (Run run : message.runs()) {
            sum += NESTED + (run.origin().equals(last) ? ORIGIN_REFERENCE : origin(run.origin()));
            sum += POSITION + NUMBER + FIXED64 + FIXED64;
            // The lengths of the records, and the records.
            sum += NESTED + 2 * run.count() + NESTED + run.bytes().length;
            last = run.origin();
        }
        return sum;
    }

    private static int receipts(List<Message.Receipt> receipts) {
        if (receipts.size() == 1) {
            Message.Receipt only = receipts.getFirst();
            return NESTED + origin(only.member()) + NUMBER + origin(only.origin()) + POSITION;
        }
        Set<Origin> known = new HashSet<>();
        Position last = null;
        int sum = 0;
        for (Message.Receipt each : receipts) {
            sum += NESTED + NUMBER;
            sum += known.add(each.member()) ? origin(each.member()) : ORIGIN_REFERENCE;
            if (!each.upTo().equals(last)) {
                sum += POSITION + (known.add(each.origin()) ? origin(each.origin()) : ORIGIN_REFERENCE);
                last = each.upTo();
            }
        }
        return sum;
    }

    private static int origin(Origin origin) {
        return ORIGIN_OVERHEAD + origin.name().length();
    }
}
