package dev.rumor.broadcasts.consumers;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.entries.ProgramEntry;
import dev.rumor.wire.mapping.ConsumerMapper;
import dev.rumor.wire.questions.ConsumerCodec.Result;
import dev.rumor.wire.questions.ConsumerCodec.Results;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// The consumers or jobs for which a [HandlingWait] waits, with their results.
final class WaitResults<T extends ProgramEntry<T>> {

    // This limit keeps the report below the size of a frame.
    private static final int MAX_REPLY_BYTES = 4 << 20;

    private static final Comparator<ConsumerResult> ORDER =
            Comparator.comparing(ConsumerResult::host).thenComparing(ConsumerResult::name);

    private static final String ENDED = "removed: its processes have ended without a result";

    private record Key(String host, String name, long id) {}

    private final ConsumerRegistry<T> registry;
    private final ClusterConsumers.Kind<T, ?> kind;
    private final Awaited<T> awaited;
    private final boolean asksOnce;

    /// The newest entry of each.
    private final Map<Key, Known<T>> known = new LinkedHashMap<>();

    private final Map<Key, Result> results = new HashMap<>();

    /// The consumers without a settled result, by host. No set is empty.
    private final Map<String, Set<Key>> open = new HashMap<>();

    /// The consumers that were settled without their host. A later entry can bring them back.
    private final Set<Key> gone = new HashSet<>();

    /// The failures of former consumers and processes. They fail no wait, because a wait is for running programs.
    private final List<ConsumerResult> failures = new ArrayList<>();

    /// @param asksOnce whether each answer is the last one
    WaitResults(ConsumerRegistry<T> registry, ClusterConsumers.Kind<T, ?> kind, Awaited<T> awaited, boolean asksOnce) {
        this.registry = registry;
        this.kind = kind;
        this.awaited = awaited;
        this.asksOnce = asksOnce;
    }

    /// Adds the concerned consumers in the registry, and returns whether one is new.
    boolean addAll(MemberList members) {
        boolean hasNew = false;
        for (Known<T> each : registry.entries().all().toList()) {
            Key key = new Key(each.host(), each.name(), kind.id(each));
            if ((!known.containsKey(key) || gone.contains(key))
                    && awaited.concerns(each.entry())
                    && registry.isAwaited(each, members)) {
                known.put(key, each);
                gone.remove(key);
                results.remove(key);
                open.computeIfAbsent(key.host(), _ -> new HashSet<>()).add(key);
                hasNew = true;
            }
        }
        return hasNew;
    }

    List<T> entries() {
        return known.values().stream().map(Known::entry).toList();
    }

    Set<String> openHosts() {
        return open.keySet();
    }

    /// Settles the consumers that are gone, or whose entries this node cannot decode.
    void review(MemberList members) {
        for (Key key : open.values().stream().flatMap(Set::stream).toList()) {
            Known<T> current = registry.entries().of(key.host()).get(key.name());
            if (current != null && !current.isDecoded()) {
                set(key, Result.of(key.id(), State.UNKNOWN, ClusterConsumers.UNDECODABLE));
            } else if (current == null || kind.id(current) != key.id() || !awaited.concerns(current.entry())) {
                Known<T> last = Objects.requireNonNull(known.get(key));
                gone.add(key);
                // Only its host deletes an entry that has a time limit.
                set(
                        key,
                        last.lifetime().isWhileUp() && registry.isOfFormerMember(last)
                                ? hostGone(key)
                                : removed(key, last));
            } else if (registry.isAwaited(current, members)) {
                known.put(key, current);
            } else {
                Lifespan lifespan = current.entry().lifespan();
                boolean hasEnded =
                        lifespan.isTemporary() && lifespan.hasEnded() || lifespan.leaseKind() == Lease.ENFORCED;
                gone.add(key);
                set(key, hasEnded ? Result.ended(key.id()) : hostGone(key));
            }
        }
    }

    private static Result hostGone(Key key) {
        return Result.of(key.id(), State.REMOVED, "removed: its host is no longer a member");
    }

    private Result removed(Key key, Known<T> last) {
        return last.entry().lifespan().isTemporary()
                ? Result.ended(key.id())
                : new Result(key.id(), State.REMOVED, State.REMOVED.label(), "", !kind.reportsRemoval());
    }

    /// A consumer that its host lacks remains open until its entry is gone, because its program can connect again.
    void answered(String host, Results answer) {
        answer.ended().forEach((name, each) -> {
            if (asksOnce && each.state() != State.HANDLED) {
                failures.add(ConsumerResults.result(host, name, each.state(), each.description()));
            }
        });
        Map<Long, Result> byId = new HashMap<>();
        answer.all().forEach(each -> byId.put(each.id(), each));
        for (Key key : List.copyOf(open.getOrDefault(host, Set.of()))) {
            boolean isFormer = registry.isOfFormerMember(Objects.requireNonNull(known.get(key)));
            set(
                    key,
                    byId.getOrDefault(
                            key.id(),
                            new Result(
                                    key.id(),
                                    State.STOPPED,
                                    isFormer ? NamedConsumer.NOT_CONNECTED : "stopped",
                                    "",
                                    asksOnce && !isFormer)));
        }
    }

    private void set(Key key, Result result) {
        results.put(key, result);
        if (asksOnce || result.isSettled()) {
            open.computeIfPresent(key.host(), (_, all) -> all.remove(key) && all.isEmpty() ? null : all);
        }
    }

    /// Sorted by host and name. The end of a process fails no purge, and another wait only if no consumer is left.
    List<ConsumerResult> report(MemberList members) {
        List<ConsumerResult> shown = new ArrayList<>();
        List<ConsumerResult> ended = new ArrayList<>();
        long replyBytes = 0;
        var objections = awaited.objections(known.entrySet().stream()
                .filter(each -> !gone.contains(each.getKey()))
                .map(each -> each.getValue().entry())
                .toList());
        for (Map.Entry<Key, Known<T>> each : known.entrySet()) {
            Known<T> consumer = each.getValue();
            Result answer = results.get(each.getKey());
            boolean isSilent = answer == null || !answer.isSettled() && !members.canAnswer(consumer.host());
            Result result = answer == null || isSilent
                    ? Result.of(each.getKey().id(), State.UNKNOWN, describeSilence(consumer, members))
                    : objections
                            .apply(consumer.entry())
                            .filter(_ -> answer.state() == State.HANDLED && !answer.beganLater())
                            .map(text -> Result.of(answer.id(), State.FAILED, "failed: " + text))
                            .orElse(answer);
            replyBytes += result.reply().getBytes(StandardCharsets.UTF_8).length;
            ConsumerResult line = line(consumer, result, replyBytes <= MAX_REPLY_BYTES);
            // A wait does not trust the clocks, which could hide a consumer.
            boolean isOmitted = asksOnce && (isSilent ? !awaited.follows(consumer) : result.state() == State.REMOVED);
            if (!isOmitted && !result.beganLater()) {
                shown.add(line);
            } else if (!asksOnce && result.state() == State.HANDLED && awaited.follows(consumer)) {
                ended.add(ConsumerMapper.withDetails(
                        ConsumerResults.result(line.host(), line.name(), State.REMOVED, ENDED), "", 1, true));
            }
        }
        // As for the processes of a temporary consumer, the worst result of a name counts.
        Set<ConsumerResult> failed = new TreeSet<>(ORDER);
        failed.addAll(failures);
        shown.removeIf(each -> each.state() == State.HANDLED && failed.contains(each));
        shown.forEach(failed::remove);
        shown.addAll(failed);
        return (shown.isEmpty() && !awaited.isPurge() ? ended : shown)
                .stream().sorted(ORDER).toList();
    }

    private String describeSilence(Known<T> consumer, MemberList members) {
        return members.contains(consumer.host()) || registry.counts(consumer, false)
                ? members.describeSilence(consumer.host())
                : "unknown: its host was removed, but it may still hold a lease";
    }

    private ConsumerResult line(Known<T> consumer, Result result, boolean withReply) {
        boolean isHandled = result.state() == State.HANDLED;
        String description = awaited.showsDetails(consumer.entry())
                ? result.description()
                : result.state().label();
        return ConsumerMapper.withDetails(
                ConsumerResults.result(consumer.host(), kind.name(consumer), result.state(), description),
                withReply ? result.reply() : "",
                isHandled ? result.processes() : 1,
                false);
    }
}
