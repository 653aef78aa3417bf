package dev.rumor.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.NodeException;
import dev.rumor.api.WriteNote;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.text.Quantity;
import dev.rumor.protocol.Settings;
import dev.rumor.state.KeyEntry;
import dev.rumor.state.Lifetime;
import dev.rumor.state.WriteVersion;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Computes the writes of one revert. Each change has the current id of its key as a condition.
public final class RevertPlanner {

    private static final long MAX_MEMORY =
            Math.max(Settings.MAX_PAYLOAD + (1 << 20), Runtime.getRuntime().maxMemory() / 16);

    /// The heap for a change, in addition to its bytes in the record.
    private static final int CHANGE_MEMORY = 200;

    // Upper limits for the parts of a record, without texts and values.
    private static final int CHANGE_BYTES = 40;
    private static final int WRITER_BYTES = 24;

    /// A record can be this much larger than a payload, in addition to its own header.
    private static final int SPARE_BYTES = 900;

    /// The changes of one record.
    public record Part(List<KeyChange> changes, Map<String, KeyAttributes> attributes) {}

    public record Planned(RevertPlan plan, List<Part> parts) {}

    private final Revert revert;
    private final long maxRecordBytes;
    private final MessageDigest digest = Purges.sha256();
    private final List<RevertPlan.Step> steps = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private int changes;
    private long recordBytes;
    private long memory;

    /// @throws NodeException if the request is invalid
    public RevertPlanner(Revert revert, int maxPayload) {
        if (revert.id().isPresent() && revert.time().isPresent()) {
            throw new NodeException(ErrorCode.INVALID, "a revert has an id or a time, not both");
        }
        if (revert.isPrefix() && revert.time().isEmpty()) {
            throw new NodeException(ErrorCode.INVALID, "the revert of a prefix needs a time");
        }
        this.revert = revert;
        this.maxRecordBytes =
                Math.min(maxPayload + SPARE_BYTES, Settings.MAX_PAYLOAD - 2 * WriteNote.MAX_MESSAGE_BYTES);
    }

    public Planned plan(HistoryView view) throws IOException {
        long millis = revert.time()
                .map(time -> TimeUnit.MILLISECONDS.convert(Duration.between(Instant.EPOCH, time)))
                .orElse(0L);
        KeyTimeline key = view.next();
        if (key == null && !revert.isPrefix()) {
            throw new NodeException(ErrorCode.NOT_KNOWN, "this node has no history of the key '" + revert.key() + "'");
        }
        for (; key != null; key = view.next()) {
            if (revert.id().isPresent()) {
                restore(key, key.withId(revert.id().get()));
            } else if (revert.time().isEmpty()) {
                restore(key, Optional.of(key.previous()));
            } else if (!revert.isPrefix() || !key.all().getLast().lifetime().isWhileUp()) {
                restore(key, key.at(millis));
            }
        }
        if (revert.isPrefix() && view.horizon() > Math.max(0, millis)) {
            throw KeyTimeline.tooShort("deleted keys with the prefix '" + revert.key() + "'", view.horizon());
        }
        String id = HexFormat.of().formatHex(digest.digest(), 0, 12);
        return new Planned(new RevertPlan(id, steps, changes, parts.size()), parts);
    }

    private void restore(KeyTimeline key, Optional<Revision> target) throws IOException {
        Optional<Revision> current = key.current();
        // Such a value states that its writer is up, which this node cannot state for it.
        boolean isPresence = target.isPresent() && target.get().lifetime().isWhileUp();
        if (revert.isPrefix() && isPresence || isSame(current, target)) {
            return;
        }
        KeyChange change = target.isPresent() ? change(key.key(), target.get()) : KeyChange.delete(key.key());
        RevertPlan.Step step = new RevertPlan.Step(key.key(), current.map(Revision::id), target.map(Revision::id));
        Part part = partFor(key, target.map(each -> each.value().length()).orElse(0));
        part.changes().add(step.current().map(change::ifMatch).orElseGet(change::ifAbsent));
        target.filter(each -> each.flags() != 0)
                .ifPresent(each -> part.attributes().put(key.key(), KeyAttributes.NONE.withFlags(each.flags())));
        digest.update((step + "\n").getBytes(UTF_8));
        if (++changes <= RevertPlan.MAX_STEPS) {
            steps.add(step);
        }
    }

    private static boolean isSame(Optional<Revision> current, Optional<Revision> target) throws IOException {
        if (current.isEmpty() || target.isEmpty()) {
            return current.isEmpty() && target.isEmpty();
        }
        Revision first = current.get();
        Revision second = target.get();
        return first.flags() == second.flags()
                && first.lifetime().equals(second.lifetime())
                && Arrays.equals(first.value().read(), second.value().read());
    }

    private static KeyChange change(String key, Revision target) throws IOException {
        long expires = target.lifetime().expiresMillis();
        return KeyChange.set(key, target.value().read())
                .whileUp(target.lifetime().isWhileUp())
                .ttl(Duration.ofMillis(expires == Lifetime.NEVER ? 0 : Math.max(1, expires - target.millis())));
    }

    private Part partFor(KeyTimeline key, int valueBytes) {
        long bytes = (long) CHANGE_BYTES + key.key().getBytes(UTF_8).length + valueBytes;
        KeyEntry entry = key.entry();
        if (entry != null) {
            for (WriteVersion writer : entry.writes().newest()) {
                bytes += WRITER_BYTES + writer.id().origin().name().length();
            }
        }
        memory += CHANGE_MEMORY + bytes;
        if (memory > MAX_MEMORY) {
            throw new NodeException(
                    ErrorCode.TOO_LARGE,
                    "the revert needs more than " + Quantity.bytes(MAX_MEMORY)
                            + " of memory; revert longer prefixes one at a time");
        }
        recordBytes += bytes;
        if (parts.isEmpty() || recordBytes > maxRecordBytes) {
            parts.add(new Part(new ArrayList<>(), new HashMap<>()));
            recordBytes = bytes;
        }
        return parts.getLast();
    }
}
