package dev.rumor.consumers;

import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.ConsumerCodec.Inquiry;
import dev.rumor.wire.questions.ConsumerCodec.Listing;
import dev.rumor.wire.questions.ConsumerCodec.Result;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import dev.rumor.wire.records.StoredRecord;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Answers the questions of the members about the consumers of this node.
final class ConsumerAnswers {

    /// Ends before the first round of a question does.
    static final int MAX_HOLD_MILLIS = 1_500;

    /// Further questions are answered at once.
    private static final int MAX_HELD = 4_096;

    private final class Held {

        private final Subject subject;
        private final Consumer<byte[]> reply;
        private final Future<?> timer;

        Held(Inquiry inquiry, Consumer<byte[]> reply) {
            this.subject = inquiry.subject();
            this.reply = reply;
            this.timer = context.node()
                    .loop()
                    .schedule(this::release, Math.min(inquiry.holdMillis(), MAX_HOLD_MILLIS), TimeUnit.MILLISECONDS);
        }

        void release() {
            timer.cancel(false);
            if (held.remove(this)) {
                send(subject, reply);
            }
        }
    }

    private final String self;
    private final LocalConsumers local;
    private final LocalConsumer.Context context;
    private final Set<Held> held = new LinkedHashSet<>();

    ConsumerAnswers(String self, LocalConsumers local, LocalConsumer.Context context) {
        this.self = self;
        this.local = local;
        this.context = context;
    }

    void answerInquiry(byte[] question, Consumer<byte[]> reply) {
        ConsumerCodec.decodeInquiry(question).filter(this::isAsked).ifPresent(inquiry -> {
            if (inquiry.holdMillis() <= 0 || held.size() >= MAX_HELD || isSettled(inquiry.subject())) {
                send(inquiry.subject(), reply);
            } else {
                held.add(new Held(inquiry, reply));
            }
        });
    }

    private boolean isAsked(Inquiry inquiry) {
        return inquiry.hosts().isEmpty()
                ? results(inquiry.subject()).findAny().isPresent()
                : inquiry.hosts().contains(self);
    }

    private Stream<Result> results(Subject subject) {
        return local.all().stream()
                .filter(each -> each.entry().topics().matches(subject.topic()))
                .map(each -> each.result(subject));
    }

    private boolean isSettled(Subject subject) {
        return results(subject).allMatch(Result::isSettled);
    }

    void resultsChanged() {
        if (!held.isEmpty()) {
            held.stream().filter(each -> isSettled(each.subject)).toList().forEach(Held::release);
        }
    }

    /// Two copies of a data directory can give one id to different records, so this node compares its record first.
    private void send(Subject subject, Consumer<byte[]> reply) {
        List<Result> results = results(subject).toList();
        if (results.stream().noneMatch(each -> each.state() == State.HANDLED)) {
            reply.accept(ConsumerCodec.encodeResults(results));
            return;
        }
        context.subscriptions().find(subject.origin(), subject.number()).thenAccept(found -> {
            boolean isSame = found.map(record -> isSame(record, subject)).orElseGet(() -> isTrimmed(subject));
            reply.accept(ConsumerCodec.encodeResults(
                    isSame
                            ? results
                            : results.stream()
                                    .map(ConsumerAnswers::ofOtherRecord)
                                    .toList()));
        });
    }

    private static boolean isSame(StoredRecord record, Subject subject) {
        return record.topic().equals(subject.topic()) && Subject.checksum(record.payload()) == subject.checksum();
    }

    private boolean isTrimmed(Subject subject) {
        return context.subscriptions().logs().availableAfter(subject.origin(), subject.number() - 1)
                >= subject.number();
    }

    private static Result ofOtherRecord(Result result) {
        return new Result(result.id(), State.UNKNOWN, "unknown: its host does not have this record", "", false);
    }

    /// After a removal that is not complete, this member is silent.
    void answerListing(byte[] question, Consumer<byte[]> reply) {
        ConsumerCodec.decodeListing(question)
                .filter(listing -> listing.concerns(self))
                .ifPresent(
                        listing -> perform(listing).thenAccept(all -> reply.accept(ConsumerCodec.encodeStatuses(all))));
    }

    CompletableFuture<List<ConsumerStatus>> perform(Listing listing) {
        CompletableFuture<?>[] removals = List.copyOf(local.all()).stream()
                .filter(each -> listing.removals().contains(each.entry().id()))
                .map(each -> local.remove(each, "as requested by a client"))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(removals).thenApply(_ -> statuses());
    }

    List<ConsumerStatus> statuses() {
        return local.all().stream().map(each -> each.status(self)).toList();
    }
}
