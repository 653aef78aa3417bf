package dev.rumor.keys.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.history.KeyTimeline;
import dev.rumor.state.history.Purges;
import dev.rumor.storage.NewIdentity;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Performs the steps of a purge for the member that has received the request. It belongs to the event loop.
///
/// A step can take longer than a question waits, so that member repeats its question until the result is known.
@NullMarked
public final class PurgeSteps {

    private static final int MAX_RESULTS = 1_024;

    /// The ordinals are part of the protocol.
    public enum Step {
        /// Changes nothing.
        CHECK,
        ERASE,
        /// A member can receive a value after it has erased its files, from one that had not erased its own yet.
        VERIFY
    }

    /// The ordinals are part of the protocol.
    public enum Result {
        PENDING,
        /// No file of the member has an earlier value that differs from the current one.
        CLEAN,
        HAS_VALUES,
        BEHIND_BROADCASTS,
        /// Like [#BEHIND_BROADCASTS], but each earlier value equals the current one.
        COPIES_BEHIND_BROADCASTS,
        HAS_FORMER_DATA,
        DISK_FAILED;

        /// Empty while the step runs.
        public static Optional<Result> decode(byte[] answer) {
            return Arrays.stream(values())
                    .filter(each -> each != PENDING && answer.length == 1 && answer[0] == each.ordinal())
                    .findAny();
        }
    }

    /// @param request distinguishes the requests, so that a repeated command gets new results
    /// @param kept the timestamp of the value that remains, or 0
    /// @param purge the timestamp of the purge; 0 for [Step#CHECK]
    public record Task(Step step, long request, long kept, long purge, String key) {
        private static final int FIXED_BYTES = 1 + 3 * Long.BYTES;

        public byte[] encode() {
            byte[] name = key.getBytes(UTF_8);
            ByteBuffer bytes = ByteBuffer.allocate(FIXED_BYTES + name.length).put((byte) step.ordinal());
            return bytes.putLong(request).putLong(kept).putLong(purge).put(name).array();
        }

        static Optional<Task> decode(byte[] question) {
            ByteBuffer in = ByteBuffer.wrap(question);
            int step = question.length > FIXED_BYTES ? in.get() : -1;
            return Arrays.stream(Step.values())
                    .filter(each -> each.ordinal() == step)
                    .findAny()
                    .map(each -> new Task(each, in.getLong(), in.getLong(), in.getLong(), "" + UTF_8.decode(in)));
        }
    }

    private final KeyValues keys;
    private final Optional<Path> directory;
    private final Executor loop;
    private final SequencedMap<Task, CompletableFuture<Result>> results = new LinkedHashMap<>();

    private PurgeSteps(KeyValues keys, Optional<Path> directory, Executor loop) {
        this.keys = keys;
        this.directory = directory;
        this.loop = loop;
    }

    public static void serve(MemberQueries queries, KeyValues keys, Optional<Path> directory, Executor loop) {
        queries.serve(Question.Topic.PURGE, new PurgeSteps(keys, directory, loop)::answer);
    }

    private void answer(byte[] question, Consumer<byte[]> reply) {
        Task.decode(question).ifPresent(task -> {
            CompletableFuture<Result> result = results.get(task);
            if ((result == null || result.getNow(null) == Result.PENDING) && isReadyFor(task)) {
                result = (task.step() == Step.CHECK ? check(task) : erase(task)).exceptionally(_ -> Result.DISK_FAILED);
                results.put(task, result);
                if (results.size() > MAX_RESULTS) {
                    results.pollFirstEntry();
                }
            }
            Result known = result == null ? Result.PENDING : result.getNow(Result.PENDING);
            reply.accept(new byte[] {(byte) known.ordinal()});
        });
    }

    /// The purge can arrive before the write that has replaced the value, and precedes the deletion of its rollouts.
    private boolean isReadyFor(Task task) {
        Purges purges = keys.history().purges();
        KeyEntry current = keys.map().find(task.key());
        return keys.isReadable(Map.of())
                && (task.step() == Step.CHECK
                        || purges.timestamp(task.key()) >= task.purge()
                                && purges.kept(task.key()) == task.kept()
                                && (current == null || current.isTombstone() || !purges.covers(current))
                                && !keys.rollouts().hasPurgedPlan(task.key()));
    }

    private CompletableFuture<Result> check(Task task) {
        String key = task.key();
        KeyEntry current = keys.map().find(key);
        Predicate<byte @Nullable []> differs = value -> current == null || !Arrays.equals(value, current.value());
        Set<Result> found = EnumSet.of(Result.CLEAN);
        if (keys.rollouts().list().stream()
                .flatMap(rollout -> rollout.values().stream())
                .anyMatch(each -> each.key().equals(key) && differs.test(each.value()))) {
            found.add(Result.HAS_VALUES);
        }
        CompletableFuture<Boolean> inHistory = new CompletableFuture<>();
        keys.history().query(key, false, view -> hasValue(view.next(), differs), inHistory);
        return keys.eraser()
                .visit(Map.of(), (_, value, followsBroadcast) -> {
                    if (value.key().equals(key) && value.timestamp() != task.kept()) {
                        boolean isOther = value.change().key().equals(key)
                                && differs.test(value.change().value());
                        found.add(isOther ? Result.HAS_VALUES : Result.CLEAN);
                        found.add(followsBroadcast ? Result.BEHIND_BROADCASTS : Result.CLEAN);
                    }
                })
                .thenCombine(inHistory, (_, isInHistory) -> {
                    boolean hasValues = isInHistory || found.contains(Result.HAS_VALUES);
                    if (found.contains(Result.BEHIND_BROADCASTS)) {
                        return hasValues ? Result.BEHIND_BROADCASTS : Result.COPIES_BEHIND_BROADCASTS;
                    }
                    return hasValues ? Result.HAS_VALUES : Result.CLEAN;
                });
    }

    private static boolean hasValue(@Nullable KeyTimeline key, Predicate<byte @Nullable []> test) {
        return key != null
                && key.all().stream()
                        .anyMatch(each ->
                                each.hasValue() && test.test(each.value().read()));
    }

    /// The store comes last, because the map applies the records before the log loses them.
    private CompletableFuture<Result> erase(Task task) {
        return keys.eraser()
                .erase()
                .thenComposeAsync(
                        blocked -> {
                            if (blocked.contains(task.key())) {
                                return CompletableFuture.completedFuture(Result.BEHIND_BROADCASTS);
                            }
                            return isReadyFor(task)
                                    ? keys.commit().thenApplyAsync(this::resultOf)
                                    : CompletableFuture.completedFuture(Result.PENDING);
                        },
                        loop);
    }

    /// Reads the directory, so do not call it on the event loop.
    private Result resultOf(Commit.Result commit) {
        if (!commit.problem().isEmpty()) {
            return Result.DISK_FAILED;
        }
        return directory.filter(NewIdentity::hasFormerData).isPresent() ? Result.HAS_FORMER_DATA : Result.CLEAN;
    }
}
