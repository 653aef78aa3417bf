package dev.rumor.broadcasts.consumers;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.host.TypedQuestion;
import dev.rumor.protocol.leases.EntryQuorum;
import dev.rumor.wire.entries.ProgramEntry;
import dev.rumor.wire.mapping.ConsumerMapper;
import dev.rumor.wire.questions.ConsumerCodec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects the results of the consumers for a record, or those of the jobs for a change. The first question goes to
/// all members, for the [EntryQuorum]. Afterwards, only the members with open results are asked again.
final class HandlingWait<T extends ProgramEntry<T>> {

    /// An answer must arrive before the deadline, so that the report says why a consumer is late.
    private static final long MAX_TRAVEL_MILLIS = 500;

    private static final long MIN_PAUSE_MILLIS = 100;
    private static final long SILENCE_PAUSE_MILLIS = 1_000;

    /// A wait of hours for a stopped consumer asks less often.
    private static final long MAX_PAUSE_MILLIS = 5_000;

    private static final ConsumerResult CUT_SHORT =
            ConsumerMapper.cutShort("unknown: the daemon has stopped before the end of the wait");

    private static final ConsumerResult NO_CACHE =
            ConsumerResults.result("", "", ConsumerResult.State.HANDLED, "handled: no process has this cache");

    private final ConsumerRegistry.Parts parts;
    private final ConsumerRegistry<T> registry;
    private final Awaited<T> awaited;
    private final WaitResults<T> results;
    private final EntryQuorum quorum;
    private final Consumer<Predicate<String>> listener = this::entriesChanged;
    private final CompletableFuture<List<ConsumerResult>> done = new CompletableFuture<>();
    private final long startNanos = System.nanoTime();

    /// Whether the first answer of each present member is enough.
    private final boolean asksOnce;

    /// If it [#asksOnce]: the present members that may still report the failure of a former consumer.
    private final Set<String> unanswered = new TreeSet<>();

    private long deadline;
    private MemberList members;

    /// Null while the question is prepared for the present consumers.
    private Awaited.@Nullable Inquiry inquiry;

    private boolean knowsAll;
    private boolean hasAsked;

    /// Whether a member has answered before it had the records.
    private boolean hasLaggard;
    private Future<?> timer = CompletableFuture.completedFuture(true);
    private long timerNanos;

    /// @param deadline in the time of [System#nanoTime]. The members are asked even if it has passed
    HandlingWait(
            ConsumerRegistry.Parts parts,
            ConsumerRegistry<T> registry,
            ClusterConsumers.Kind<T, ?> kind,
            Awaited<T> awaited,
            long deadline,
            boolean asksOnce) {
        this.parts = parts;
        this.registry = registry;
        this.awaited = awaited;
        this.results = new WaitResults<>(registry, kind, awaited, asksOnce);
        this.quorum = new EntryQuorum(parts.name(), parts.leases().leases().electorate());
        this.deadline = deadline;
        this.asksOnce = asksOnce;
        this.members = MemberList.of(parts.node().node().status().members());
    }

    /// The future completes on the event loop. Cancel it there.
    CompletableFuture<List<ConsumerResult>> start() {
        registry.listeners().add(listener);
        done.whenComplete((_, _) -> {
            registry.listeners().remove(listener);
            timer.cancel(false);
        });
        quorum.add(registry.entries().hash());
        results.addAll(members);
        if (asksOnce) {
            unanswered.addAll(members.byName().keySet());
            // Without a consumer, the result is no success anyway, so a silent member need not delay it.
            deadline = results.entries().isEmpty()
                    ? startNanos + TimeUnit.MILLISECONDS.toNanos(SILENCE_PAUSE_MILLIS)
                    : deadline;
        }
        // The caller can run while the node handles an event.
        parts.node().tryPost(this::prepare);
        return done;
    }

    private void prepare() {
        inquiry = null;
        List<T> entries = results.entries();
        awaited.prepare(entries).thenAccept(prepared -> {
            if (entries.size() == results.entries().size()) {
                inquiry = prepared;
                proceed();
            }
        });
    }

    private void proceed() {
        timer.cancel(false);
        Awaited.Inquiry current = inquiry;
        if (done.isDone() || current == null) {
            return;
        }
        members = MemberList.of(parts.node().node().status().members());
        results.review(members);
        unanswered.removeIf(host -> !members.canAnswer(host));
        if (!knowsAll && results.addAll(members)) {
            prepare();
            return;
        }
        long remaining = remainingMillis();
        boolean isTimeOver = hasAsked && remaining <= 0;
        knowsAll = knowsAll || isQuorumReached(isTimeOver);
        if (isTimeOver || knowsAll && isSettled() || isFutile()) {
            end();
            return;
        }
        Set<String> hosts = hostsToAsk();
        boolean awaitsRestart =
                awaited.isPurge() && results.openHosts().stream().anyMatch(members::isRestarting);
        hasAsked = true;
        long pause = Math.min(
                asksOnce ? SILENCE_PAUSE_MILLIS : awaited.pauseMillis(elapsedMillis(), holdMillis(), hosts.size()),
                remaining);
        proceedAfter(Math.clamp(awaitsRestart ? 0 : pause, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
        if (!hosts.isEmpty()) {
            ask(current, hosts);
        }
    }

    private boolean isQuorumReached(boolean isTimeOver) {
        parts.leases().leases().update();
        return quorum.isReached(members::canAnswer, isTimeOver);
    }

    private ConsumerResult describeQuorum() {
        String text = "unknown: " + parts.name() + " may lack consumers, because only " + quorum.describe()
                + " members have confirmed its list"
                + Renewals.describeRemoved(parts.leases().leases().electorate())
                        .map(remedy -> "; " + remedy)
                        .orElse("");
        return ConsumerResults.result("", "", ConsumerResult.State.UNKNOWN, text);
    }

    private boolean isSettled() {
        return results.openHosts().stream().noneMatch(this::waitsFor) && unanswered.isEmpty();
    }

    private boolean waitsFor(String host) {
        return !awaited.isPurge() || members.canAnswer(host) || members.isRestarting(host);
    }

    /// Other waits go on, because an absent member can return.
    private boolean isFutile() {
        return (asksOnce || awaited.isPurge() && isSettled()) && hostsToAsk().isEmpty();
    }

    private Set<String> hostsToAsk() {
        return Stream.concat(
                        Stream.concat(results.openHosts().stream().filter(members::canAnswer), unanswered.stream()),
                        knowsAll ? Stream.of() : quorum.missing(members::canAnswer))
                .collect(Collectors.toSet());
    }

    private void ask(Awaited.Inquiry current, Set<String> hosts) {
        Set<String> silent = new HashSet<>(hosts);
        // The empty name stands for no member, while an empty set stands for all.
        Supplier<byte[]> content =
                () -> current.encode(done.isDone() || silent.isEmpty() ? Set.of("") : silent, holdMillis());
        BiConsumer<String, ConsumerCodec.Results> receiver = (host, answer) -> {
            if (silent.remove(host) && !done.isDone() && current == inquiry) {
                answered(host, answer);
            }
        };
        parts.queries()
                .ask(new TypedQuestion<>(
                        awaited.topic(), hosts::contains, content, awaited::decode, receiver, () -> {}));
    }

    private void answered(String host, ConsumerCodec.Results answer) {
        answer.entriesHash().ifPresent(hash -> quorum.answered(host, hash));
        hasLaggard |= answer.entriesHash().isEmpty();
        results.answered(host, answer);
        unanswered.remove(host);
        endIfSettled();
    }

    private void entriesChanged(Predicate<String> hosts) {
        if (!knowsAll) {
            quorum.add(registry.entries().hash());
        }
        if (results.openHosts().stream().anyMatch(hosts)) {
            proceedSoon();
        } else {
            endIfSettled();
        }
    }

    /// The last step is a task of its own, because the node can be handling an event.
    private void endIfSettled() {
        if (!isSettled()) {
            return;
        } else if (knowsAll || isQuorumReached(false) || isFutile()) {
            proceedAfter(0);
        } else if (quorum.hasDifferences() || hasLaggard) {
            proceedSoon();
        }
    }

    private void proceedSoon() {
        proceedAfter(Math.clamp(elapsedMillis() / 10, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
    }

    /// Keeps an earlier timer.
    private void proceedAfter(long millis) {
        long due = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        if (hasAsked && (timer.isDone() || due - timerNanos < 0)) {
            timer.cancel(false);
            timerNanos = due;
            timer = parts.node().loop().schedule(this::expired, millis, TimeUnit.MILLISECONDS);
        }
    }

    private void expired() {
        timer = CompletableFuture.completedFuture(true);
        proceed();
    }

    private long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    private long remainingMillis() {
        long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        return awaited.isPurge() ? Math.min(millis, parts.leases().leases().patienceMillis()) : millis;
    }

    private int holdMillis() {
        long remaining = asksOnce ? 0 : remainingMillis();
        return Math.clamp(remaining - Math.min(MAX_TRAVEL_MILLIS, remaining / 2), 0, ConsumerAnswers.MAX_HOLD_MILLIS);
    }

    private void end() {
        end(false);
    }

    /// Reports the present results, unless it has ended already.
    void end(boolean isStopping) {
        if (done.isDone()) {
            return;
        }
        List<ConsumerResult> report = new ArrayList<>(results.report(members));
        if (!knowsAll && (!asksOnce || Handling.areHandled(report))) {
            report.addFirst(describeQuorum());
        } else if (report.isEmpty() && awaited.isPurge()) {
            report.add(NO_CACHE);
        }
        if (!unanswered.isEmpty() && Handling.areHandled(report)) {
            String text = "unknown: no answer from " + ReaderText.abridge(List.copyOf(unanswered))
                    + ", where a consumer may have failed and ended";
            report.addFirst(ConsumerResults.result("", "", ConsumerResult.State.UNKNOWN, text));
        }
        if (isStopping && !asksOnce && !Handling.areHandled(report)) {
            report.addFirst(CUT_SHORT);
        }
        done.complete(List.copyOf(report));
    }
}
