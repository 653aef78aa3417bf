package dev.rumor.consumers;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.Handling;
import dev.rumor.host.ApiMapper;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.ConsumerCodec.Inquiry;
import dev.rumor.wire.questions.ConsumerCodec.Result;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/// Collects the results of one record. A member delays its answer until its consumers have acknowledged the record, so
/// one question is usually enough. Only the members with open results are asked again.
final class HandlingWait implements Question {

    /// An answer must arrive before the deadline, so that the report says why a consumer is late.
    private static final long MAX_TRAVEL_MILLIS = 500;

    private static final long MIN_PAUSE_MILLIS = 100;

    /// A wait of hours for a stopped consumer asks less often.
    private static final long MAX_PAUSE_MILLIS = 5_000;

    /// Keeps the report below the size of a frame.
    private static final int MAX_REPLY_BYTES = 4 << 20;

    private final ClusterConsumers.Parts parts;
    private final Subject subject;
    private final List<KnownConsumer> known;
    private final Consumer<HandlingWait> done;

    /// The consumers without a settled result, by host.
    private final Map<String, List<KnownConsumer>> open = new HashMap<>();

    private final Map<KnownConsumer, Result> results = new IdentityHashMap<>();
    private final long startNanos = System.nanoTime();
    private long deadline;
    private boolean asksOnce;
    private boolean hasEnded;
    private Future<?> timer = CompletableFuture.completedFuture(true);

    HandlingWait(
            ClusterConsumers.Parts parts, Subject subject, List<KnownConsumer> known, Consumer<HandlingWait> done) {
        this.parts = parts;
        this.subject = subject;
        this.known = known;
        this.done = done;
        known.forEach(each ->
                open.computeIfAbsent(each.host(), _ -> new ArrayList<>()).add(each));
    }

    /// Ends when all results are settled. The members are asked even if the deadline has passed.
    void askUntil(long deadlineNanos) {
        deadline = Math.max(deadlineNanos, startNanos + TimeUnit.MILLISECONDS.toNanos(MIN_PAUSE_MILLIS));
        proceed();
    }

    /// Ends when the present members have answered.
    void askOnce() {
        asksOnce = true;
        deadline = startNanos;
        if (!ask(MemberList.of(parts.queries()))) {
            end();
        }
    }

    private void proceed() {
        if (hasEnded) {
            return;
        }
        MemberList members = MemberList.of(parts.queries());
        for (KnownConsumer each : known) {
            if (isOpen(each)
                    && !(members.contains(each.host()) && parts.registry().contains(each))) {
                set(each, removed(each));
            }
        }
        long remaining = remainingMillis();
        if (open.isEmpty() || remaining <= 0) {
            end();
            return;
        }
        long pause = Math.max(
                holdMillis(),
                Math.min(MAX_PAUSE_MILLIS, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) / 10));
        timer = parts.node()
                .loop()
                .schedule(this::proceed, Math.min(remaining, Math.max(MIN_PAUSE_MILLIS, pause)), TimeUnit.MILLISECONDS);
        ask(members);
    }

    private long remainingMillis() {
        return TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    }

    private int holdMillis() {
        long remaining = remainingMillis();
        return Math.clamp(remaining - Math.min(MAX_TRAVEL_MILLIS, remaining / 2), 0, ConsumerAnswers.MAX_HOLD_MILLIS);
    }

    private boolean ask(MemberList members) {
        boolean canAsk = open.keySet().stream().anyMatch(members::canAnswer);
        if (canAsk) {
            parts.queries().ask(this);
        }
        return canAsk;
    }

    private boolean isOpen(KnownConsumer consumer) {
        return open.getOrDefault(consumer.host(), List.of()).contains(consumer);
    }

    private static Result removed(KnownConsumer consumer) {
        return new Result(consumer.entry().id(), State.REMOVED, State.REMOVED.label(), "", false);
    }

    private void set(KnownConsumer consumer, Result result) {
        results.put(consumer, result);
        if (result.isSettled()) {
            open.computeIfPresent(consumer.host(), (_, all) -> all.remove(consumer) && all.isEmpty() ? null : all);
        }
    }

    @Override
    public Topic topic() {
        return Topic.HANDLING;
    }

    @Override
    public boolean concerns(String member) {
        return open.containsKey(member);
    }

    @Override
    public byte[] content() {
        // The empty name stands for no member, while an empty list stands for all.
        List<String> hosts = hasEnded
                ? List.of("")
                : open.size() <= ConsumerCodec.MAX_HOSTS ? List.copyOf(open.keySet()) : List.of();
        return ConsumerCodec.encode(new Inquiry(subject, hosts, holdMillis()));
    }

    @Override
    public void answered(Origin member, byte[] answer, long roundTripNanos) {
        List<KnownConsumer> asked = List.copyOf(open.getOrDefault(member.name(), List.of()));
        ConsumerCodec.decodeResults(answer)
                .ifPresent(all -> asked.forEach(consumer -> set(
                        consumer,
                        all.stream()
                                .filter(each -> each.id() == consumer.entry().id())
                                .findAny()
                                .orElseGet(() -> removed(consumer)))));
        if (open.isEmpty()) {
            end();
        }
    }

    @Override
    public void ended() {
        if (asksOnce) {
            end();
        }
    }

    /// Reports the present results, unless it has ended already.
    void end() {
        if (!hasEnded) {
            cancel();
            done.accept(this);
        }
    }

    void cancel() {
        hasEnded = true;
        timer.cancel(false);
    }

    /// @param isShown gets a consumer, and its answer if there is one
    Handling report(BiPredicate<KnownConsumer, Optional<Result>> isShown) {
        MemberList members = open.isEmpty() ? new MemberList(new TreeMap<>()) : MemberList.of(parts.queries());
        List<ConsumerResult> shown = new ArrayList<>();
        long replyBytes = 0;
        for (KnownConsumer each : known) {
            Optional<Result> answer = Optional.ofNullable(results.get(each))
                    .filter(result -> result.isSettled() || members.canAnswer(each.host()));
            if (isShown.test(each, answer)) {
                String reply = answer.map(Result::reply).orElse("");
                replyBytes += reply.getBytes(StandardCharsets.UTF_8).length;
                shown.add(new ConsumerResult(
                        each.host(),
                        each.name(),
                        answer.map(Result::state).orElse(State.UNKNOWN),
                        answer.map(Result::description).orElseGet(() -> members.describeSilence(each.host())),
                        reply.isEmpty() || replyBytes > MAX_REPLY_BYTES ? Optional.empty() : Optional.of(reply)));
            }
        }
        return new Handling(ApiMapper.id(subject.origin(), subject.number()), List.copyOf(shown));
    }
}
