package dev.rumor.keys.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.NodeException;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.RevertProgress;
import dev.rumor.client.RevertReport;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Timestamps;
import dev.rumor.client.wire.Sha256;
import dev.rumor.protocol.Settings;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.KeyTimeline;
import dev.rumor.state.history.Revision;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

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

    private static final int KEYS_PER_REPORT = 5_000;

    /// The hybrid clock of the records corrects smaller differences between the clocks of the members.
    private static final long MAX_SKEW_MILLIS = Duration.ofMinutes(1).toMillis();

    private static final String SKIP_ADVICE = "; --skip-unknown (HTTP: skip_unknown) reverts the other keys";

    /// The changes of one record.
    public record Part(List<KeyChange> changes) {

        public long valueBytes() {
            return changes.stream()
                    .mapToLong(each -> each.value() == null ? 0 : each.value().length)
                    .sum();
        }
    }

    /// @param presence the restored write, if it exists only while its writer is up
    public record Planned(
            RevertPlan plan, RevertReport.Skipped skipped, List<Part> parts, Optional<RecordId> presence) {

        public RevertReport report(Optional<Acknowledgement> written) {
            return new Contents.OfRevertReport(plan, skipped, written).result();
        }
    }

    private final Revert revert;
    private final int maxPayload;
    private final long latestMillis = System.currentTimeMillis() + MAX_SKEW_MILLIS;
    private final long maxRecordBytes;
    private final MessageDigest digest = Sha256.newDigest();
    private final List<RevertPlan.Step> steps = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private final List<String> skippedKeys = new ArrayList<>();
    private int skipped;
    private int changes;
    private int deletions;
    private long recordBytes;
    private long memory;
    private long unreportedBytes;
    private Optional<RecordId> presence = Optional.empty();

    /// @throws NodeException if the request is invalid
    public RevertPlanner(Revert revert, int maxPayload) {
        if (revert.id().isPresent() && revert.time().isPresent()) {
            throw new NodeException(ErrorCode.INVALID, "a revert has an id or a time, not both");
        }
        if (revert.isPrefix() && revert.time().isEmpty()) {
            throw new NodeException(ErrorCode.INVALID, "the revert of a prefix needs a time");
        }
        if (revert.skipsUnknown() && !revert.isPrefix()) {
            throw new NodeException(ErrorCode.INVALID, "only the revert of a prefix can skip keys");
        }
        this.revert = revert;
        this.maxPayload = maxPayload;
        this.maxRecordBytes =
                Math.min(maxPayload + SPARE_BYTES, Settings.MAX_PAYLOAD - 2 * WriteNote.MAX_MESSAGE_BYTES);
    }

    public Planned plan(HistoryView view, Consumer<RevertProgress> progress) {
        long millis = revert.time()
                .map(time -> TimeUnit.MILLISECONDS.convert(Duration.between(Instant.EPOCH, time)))
                .orElse(0L);
        KeyTimeline key = view.next();
        if (key == null && !revert.isPrefix()) {
            throw unknown("this node has no history of the key '" + revert.key() + "'");
        }
        int count = 0;
        for (; key != null; key = view.next()) {
            try {
                plan(key, millis);
            } catch (KeyTimeline.GapException gap) {
                skipOrRefuse(key, tooShort("'" + key.key() + "'", key.begins()));
            } catch (WrongClockException wrong) {
                skipOrRefuse(key, String.valueOf(wrong.getMessage()));
            }
            if (++count % KEYS_PER_REPORT == 0) {
                progress.accept(KeyResults.progress(false, KEYS_PER_REPORT, unreportedBytes));
                unreportedBytes = 0;
            }
        }
        boolean lacksNames = revert.isPrefix() && view.horizon() > Math.max(0, millis);
        if (lacksNames && !revert.skipsUnknown()) {
            throw unknown(
                    tooShort("deleted keys with the prefix '" + revert.key() + "'", view.horizon()) + SKIP_ADVICE);
        }
        RevertReport.Skipped left = new Contents.OfSkipped(skippedKeys, skipped, lacksNames).result();
        if (!left.isEmpty() && skipped == count) {
            throw unknown("this node knows the state of none of these keys at that time;"
                    + " use a later time for --to, or another --node");
        }
        digest.update((lacksNames ? "unnamed\n" : "").getBytes(UTF_8));
        String id = HexFormat.of().formatHex(digest.digest(), 0, 12);
        return new Planned(KeyResults.plan(id, steps, changes, deletions, parts.size()), left, parts, presence);
    }

    /// The id of the plan depends only on the name of a skipped key, so further writes of a busy key do not change it.
    private void skipOrRefuse(KeyTimeline key, String problem) {
        if (!revert.skipsUnknown()) {
            throw unknown(problem + (revert.isPrefix() ? SKIP_ADVICE : idAdvice(key)));
        }
        digest.update(("skipped " + key.key() + "\n").getBytes(UTF_8));
        if (++skipped <= RevertPlan.MAX_STEPS) {
            skippedKeys.add(key.key());
        }
    }

    private static String idAdvice(KeyTimeline key) {
        return key.lastOtherValue()
                .filter(each -> each.lifetime().expiresMillis() > each.millis())
                .map(each -> "; --to " + HistoryPager.id(each) + " restores the last other value on this node, of "
                        + time(each))
                .orElse("");
    }

    /// If a key has returned with its deleted value, an older value would be a guess. Only the retry of the revert that
    /// has restored the key succeeds.
    private static Revision previous(KeyTimeline key) {
        Revision previous = key.previous()
                .orElseThrow(() -> unknown("the key '" + key.key() + "' has no earlier value"
                        + (key.current().isPresent() ? "; 'rumor delete' removes it" : "")));
        KeyEntry entry = key.entry();
        boolean isRetry = entry != null && entry.attributes().isRevert();
        if (!isRetry && key.current().filter(previous::hasSameValue).isPresent()) {
            throw unknown("the key '" + key.key() + "' already has the value from before its deletion" + idAdvice(key));
        }
        return previous;
    }

    private void plan(KeyTimeline key, long millis) {
        if (revert.id().isPresent()) {
            Revision write = key.all().stream()
                    .filter(each -> HistoryPager.id(each).equals(revert.id().get()) && !each.isMissing())
                    .findFirst()
                    .orElseThrow(() -> unknown("the history of '" + key.key() + "' on this node has no write "
                            + revert.id().get() + "; pass a time to --to, or an id from 'rumor history'"));
            restore(key, Optional.of(write).filter(Revision::hasValue));
        } else if (revert.time().isEmpty()) {
            restore(key, Optional.of(previous(key)));
        } else if (!revert.isPrefix() || !key.all().getLast().lifetime().isWhileUp()) {
            checkClocks(key, millis);
            restore(key, key.at(millis));
        }
    }

    private static NodeException unknown(String text) {
        return new NodeException(ErrorCode.NOT_KNOWN, text);
    }

    private static String tooShort(String subject, long begins) {
        return "the history of " + subject + " does not reach back far enough: on this node, it is complete since "
                + Timestamps.format(Instant.ofEpochMilli(begins))
                + "; another --node may have more, unless the values were purged";
    }

    /// Refuses if a clock was certainly wrong, and this decides whether a write precedes the time.
    private void checkClocks(KeyTimeline key, long millis) {
        List<Revision> all = key.all();
        int next = all.size();
        while (next > 0 && all.get(next - 1).millis() > millis) {
            next--;
        }
        if (next < all.size() && all.get(next).millis() > latestMillis) {
            throw new WrongClockException(key.key(), all.get(next), "which is in the future; revert the key to an id");
        }
        for (Revision earlier : all.subList(0, next)) {
            Revision kept = all.get(next - 1);
            boolean contradicts = earlier.millis() > Math.max(millis, kept.millis() + MAX_SKEW_MILLIS);
            // A rollout can lose against an older write, and a time in the future proves nothing.
            if (contradicts && !earlier.isOfRollout() && earlier.millis() <= latestMillis) {
                String problem = "but follows a write of " + time(earlier)
                        + (kept.isLate() ? "; delete the key, or revert it to an id" : "; revert the key to an id");
                throw new WrongClockException(key.key(), kept, problem);
            }
        }
    }

    private static final class WrongClockException extends RuntimeException {
        private static final long serialVersionUID = 1;

        WrongClockException(String key, Revision write, String problem) {
            super((write.isLate()
                            ? "a late write may have restored a deleted key"
                            : "the clocks of the members disagree")
                    + ": the write " + write.version().id() + " of '" + key + "' has the time " + time(write) + ", "
                    + problem);
        }
    }

    private static String time(Revision write) {
        return Timestamps.format(Instant.ofEpochMilli(write.millis()));
    }

    private void restore(KeyTimeline key, Optional<Revision> target) {
        Optional<Revision> current = key.current();
        // Such a value states that its writer is up, which this node cannot state for it.
        boolean isPresence = target.isPresent() && target.get().lifetime().isWhileUp();
        if (revert.isPrefix() && isPresence || isSame(current, target)) {
            return;
        }
        presence = isPresence ? target.map(HistoryPager::id) : presence;
        KeyChange change = target.isPresent()
                ? change(key.key(), target.get()).flags(target.get().flags())
                : KeyChange.delete(key.key());
        RevertPlan.Step step = KeyResults.step(key.key(), current.map(HistoryPager::id), target.map(HistoryPager::id));
        Part part = partFor(key, target.map(each -> each.value().length()).orElse(0));
        part.changes().add(step.current().map(change::ifMatch).orElseGet(change::ifAbsent));
        // A client can plan at one member and revert at another, so this text is the same in all releases.
        String line =
                "Step[key=" + step.key() + ", current=" + step.current() + ", restored=" + step.restored() + "]\n";
        digest.update(line.getBytes(UTF_8));
        deletions += target.isEmpty() ? 1 : 0;
        if (++changes <= RevertPlan.MAX_STEPS) {
            steps.add(step);
        }
    }

    /// The revert of a prefix does not renew a lifetime, because it would race with the program that renews it.
    private boolean isSame(Optional<Revision> current, Optional<Revision> target) {
        if (current.isEmpty() || target.isEmpty()) {
            return current.isEmpty() && target.isEmpty();
        }
        Revision first = current.get();
        Revision second = target.get();
        return first.hasSameValue(second)
                && (revert.isPrefix() || first.lifetime().equals(second.lifetime()));
    }

    private static KeyChange change(String key, Revision target) {
        long expires = target.lifetime().expiresMillis();
        if (expires <= target.millis()) {
            throw new WrongClockException(key, target, "which is after its expiry; set the value again with --ttl");
        }
        return KeyChange.set(key, target.value().read())
                .whileUp(target.lifetime().isWhileUp())
                .ttl(Duration.ofMillis(expires == Lifetime.NEVER ? 0 : expires - target.millis()));
    }

    private Part partFor(KeyTimeline key, int valueBytes) {
        // Another member can have a higher limit. The revert would otherwise stop halfway in each attempt.
        if (valueBytes > maxPayload) {
            throw new NodeException(
                    ErrorCode.TOO_LARGE,
                    "the earlier value of '" + key.key() + "' has " + valueBytes + " bytes, the limit of this node is "
                            + maxPayload + " (--max-payload, --retain-hard)");
        }
        unreportedBytes += valueBytes;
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
            parts.add(new Part(new ArrayList<>()));
            recordBytes = bytes;
        }
        return parts.getLast();
    }
}
