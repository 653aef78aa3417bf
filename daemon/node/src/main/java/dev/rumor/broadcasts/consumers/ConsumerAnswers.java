package dev.rumor.broadcasts.consumers;

import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.ConsumerCodec.Inquiry;
import dev.rumor.wire.questions.ConsumerCodec.Listing;
import dev.rumor.wire.questions.ConsumerCodec.Result;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import dev.rumor.wire.records.RecordScanner;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Answers the questions of the members about the consumers of this node, and knows the form of their lists.
final class ConsumerAnswers implements ClusterConsumers.Kind<ConsumerEntry, ConsumerStatus> {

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
                send(subject, Map.of(), reply);
            }
        }
    }

    private final String self;
    private final LocalConsumers local;
    private final LocalConsumer.Context context;
    private final LongSupplier entriesHash;
    private final ToLongFunction<Origin> stored;
    private final Runnable hurryStore;
    private final Set<Held> held = new LinkedHashSet<>();
    private boolean isCheckPosted;

    ConsumerAnswers(
            LocalConsumers local,
            LocalConsumer.Context context,
            LongSupplier entriesHash,
            ToLongFunction<Origin> stored,
            Runnable hurryStore) {
        this.stored = stored;
        this.hurryStore = hurryStore;
        this.self = context.self();
        this.entriesHash = entriesHash;
        this.local = local;
        this.context = context;
    }

    void answerInquiry(byte[] question, Consumer<byte[]> reply) {
        ConsumerCodec.decodeInquiry(question).filter(this::isAsked).ifPresent(inquiry -> {
            if (inquiry.holdMillis() <= 0) {
                // A wait needs no ended consumers, and only its last question comes here.
                send(inquiry.subject(), local.ended.results(inquiry.subject()), reply);
            } else if (held.size() >= MAX_HELD || isSettled(inquiry.subject())) {
                send(inquiry.subject(), Map.of(), reply);
            } else {
                held.add(new Held(inquiry, reply));
                hurryUnlessStored(inquiry.subject());
            }
        });
    }

    private boolean isAsked(Inquiry inquiry) {
        return inquiry.hosts().isEmpty() || inquiry.hosts().contains(self);
    }

    /// A process that begins before the record arrives could get a lease without it, so its name has no result yet.
    private Stream<Result> results(Subject subject) {
        boolean hasArrived = context.subscriptions().logs().last(subject.origin())
                >= subject.numbers().getLast();
        return local.all().stream()
                .filter(each -> each.entry().topics().matches(subject.topic()))
                .map(each -> each.result(subject))
                .map(each -> hasArrived || !each.beganLater() || each.state() != State.HANDLED
                        ? each
                        : Result.of(each.id(), State.WAITING, State.WAITING.label()));
    }

    private boolean isStored(Subject subject) {
        return stored.applyAsLong(subject.origin()) >= subject.numbers().getLast() || isTrimmed(subject);
    }

    /// The store may have deferred the record, because only the question shows that someone waits for it.
    private void hurryUnlessStored(Subject subject) {
        if (!isStored(subject)) {
            hurryStore.run();
        }
    }

    private boolean isSettled(Subject subject) {
        return isStored(subject) && results(subject).allMatch(Result::isSettled);
    }

    /// One check serves the acknowledgements that arrive together, because it looks at all processes.
    void resultsChanged() {
        if (!held.isEmpty() && !isCheckPosted) {
            isCheckPosted = context.node().tryPost(() -> {
                isCheckPosted = false;
                held.stream().filter(each -> isSettled(each.subject)).toList().forEach(Held::release);
                held.forEach(each -> hurryUnlessStored(each.subject));
            });
        }
    }

    /// Two copies of a data directory can give one id to different records, so this node compares its record first.
    private void send(Subject subject, Map<String, Result> ended, Consumer<byte[]> reply) {
        List<Result> results = results(subject).toList();
        OptionalLong hash = isStored(subject) ? OptionalLong.of(entriesHash.getAsLong()) : OptionalLong.empty();
        if (results.stream().noneMatch(each -> each.state() == State.HANDLED && !each.beganLater())) {
            reply.accept(ConsumerCodec.encodeResults(results, ended, hash));
            return;
        }
        context.subscriptions()
                .findRun(subject.origin(), subject.numbers().getFirst())
                .thenAccept(found -> {
                    boolean isSame = found.map(run -> isSame(run, subject)).orElseGet(() -> isTrimmed(subject));
                    reply.accept(ConsumerCodec.encodeResults(
                            isSame
                                    ? results
                                    : results.stream()
                                            .map(ConsumerAnswers::ofOtherRecord)
                                            .toList(),
                            ended,
                            hash));
                });
    }

    private static boolean isSame(Run run, Subject subject) {
        RecordScanner record = new RecordScanner(run);
        int checksum = 0;
        for (long number : subject.numbers()) {
            if (!record.moveAfter(number - 1)
                    || record.number() != number
                    || !record.topic().equals(subject.topic())) {
                return false;
            }
            checksum = Subject.checksum(checksum, record.payload());
        }
        return checksum == subject.checksum();
    }

    private boolean isTrimmed(Subject subject) {
        long last = subject.numbers().getLast();
        return context.subscriptions().logs().availableAfter(subject.origin(), last - 1) >= last;
    }

    private static Result ofOtherRecord(Result result) {
        return Result.of(result.id(), State.UNKNOWN, "unknown: its host does not have this record");
    }

    // --- lists

    /// After a removal that is not complete, this member is silent.
    void answerListing(byte[] question, Consumer<byte[]> reply) {
        ConsumerCodec.decodeListing(question)
                .filter(listing -> listing.concerns(self))
                .ifPresent(listing -> local.remove(listing.removals())
                        .thenRun(() -> reply.accept(ConsumerCodec.encodeStatuses(statuses()))));
    }

    List<ConsumerStatus> statuses() {
        return local.all().stream().map(each -> each.status(self)).toList();
    }

    @Override
    public CompletableFuture<Map<String, ConsumerStatus>> listOwn(List<Long> removals) {
        return local.remove(removals).thenApply(_ -> byName(statuses()));
    }

    private static Map<String, ConsumerStatus> byName(List<ConsumerStatus> all) {
        return all.stream().collect(Collectors.toMap(ConsumerStatus::name, each -> each, (first, _) -> first));
    }

    @Override
    public Optional<Map<String, ConsumerStatus>> decodeStates(byte[] answer) {
        return ConsumerCodec.decodeStatuses(answer).map(all -> byName(all));
    }

    @Override
    public byte[] encodeListing(Set<String> hosts, List<Long> removals) {
        return ConsumerCodec.encode(
                new Listing(hosts.size() == 1 ? hosts.iterator().next() : Listing.ALL_HOSTS, removals));
    }

    @Override
    public Question.Topic listingTopic() {
        return Question.Topic.CONSUMERS;
    }

    @Override
    public long id(Known<ConsumerEntry> known) {
        return known.entry().id();
    }

    @Override
    public String name(Known<ConsumerEntry> known) {
        return known.name();
    }

    @Override
    public boolean reportsRemoval() {
        return true;
    }
}
