package dev.rumor.broadcasts.consumers;

import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.leases.Ballot;
import dev.rumor.protocol.leases.LeaseHost;
import dev.rumor.protocol.leases.LeasedEntry;
import dev.rumor.protocol.leases.Leases;
import dev.rumor.protocol.leases.Roll;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.SavedLeases;
import dev.rumor.wire.questions.BallotCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Connects the [Leases] to the node, and to the entries of the consumers and the jobs.
public final class LeasesFeature implements NodeFeature, LeaseHost {

    private static final String FILE = "leases";

    private final FeatureHost node;
    private final KeyValues keys;
    private final MemberQueries queries;
    private final Leases leases;
    private final ConsumerSaver<SavedLeases> saver;
    private final Renewals renewals;
    private final List<ConsumerRegistry<?>> registries = new ArrayList<>();

    /// Null after a change.
    private @Nullable List<LeasedEntry> entries;

    private SavedLeases state;

    private boolean hasStarted;
    private boolean isClosed;

    /// Reads a file, so do not call it on the event loop.
    public LeasesFeature(
            FeatureHost node, KeyValues keys, MemberQueries queries, ConsumerFiles files, Event.Started started) {
        this.node = node;
        this.keys = keys;
        this.queries = queries;
        this.state = files.read(FILE, SavedLeases::decode).orElse(SavedLeases.NONE);
        this.saver = new ConsumerSaver<>(
                node,
                each -> files.save(FILE, each.equals(SavedLeases.NONE) ? List.of() : List.of(each), _ -> each.encode()),
                () -> state,
                state);
        this.leases = new Leases(this, node.node().settings().timing(), started.entries(), state.confirmedUntil());
        leases.restoreEnded(state.ended());
        this.renewals = new Renewals(node, leases);
        queries.serve(
                Question.Topic.LEASES,
                (question, reply) -> BallotCodec.decodeRequest(question)
                        .flatMap(leases::vote)
                        .ifPresent(vote -> reply.accept(BallotCodec.encode(vote))));
    }

    /// Call this before the node starts.
    void add(ConsumerRegistry<?> registry) {
        registries.add(registry);
        registry.listeners().add(_ -> entries = null);
    }

    public Leases leases() {
        return leases;
    }

    public Renewals renewals() {
        return renewals;
    }

    @Override
    public void start() {
        hasStarted = true;
    }

    @Override
    public void eventHandled(Event event, List<Effect> effects) {
        if (hasStarted && !isClosed) {
            leases.update();
            if (leases.ended().size() != state.ended().size()) {
                saveConfirmedUntil(state.confirmedUntil());
            }
        }
    }

    /// Call this when the node has left the cluster, and is about to lose its links.
    public void memberLeft() {
        if (leases.electorate().unconfirmed().isEmpty()) {
            state = SavedLeases.NONE;
            saver.save();
        }
        isClosed = true;
    }

    @Override
    public void close(String reason) {
        isClosed = true;
        saver.closeAfterWrite();
    }

    // --- the host of the leases

    @Override
    public @Nullable Roll roll() {
        return node.node().roll();
    }

    @Override
    public boolean isReady() {
        return !isClosed
                && keys.isSynchronised()
                && registries.stream().allMatch(each -> each.entries().isLoaded());
    }

    @Override
    public List<LeasedEntry> entries() {
        if (entries == null) {
            entries = registries.stream().flatMap(ConsumerRegistry::leased).toList();
        }
        return entries;
    }

    @Override
    public List<Status.LogStatus> logs() {
        return node.node().status().logs();
    }

    @Override
    public boolean has(Origin origin, long number) {
        return node.subscriptions().isReadable(origin, number) && keys.map().applied(origin) >= number;
    }

    @Override
    public void ask(Ballot.Request request, BiConsumer<Origin, Ballot.Vote> receiver) {
        byte[] content = BallotCodec.encode(request);
        node.tryPost(() -> queries.ask(new Question() {
            @Override
            public Topic topic() {
                return Topic.LEASES;
            }

            @Override
            public byte[] content() {
                return content;
            }

            @Override
            public void answered(Origin member, byte[] answer, long roundTripNanos) {
                BallotCodec.decodeVote(answer).ifPresent(vote -> receiver.accept(member, vote));
            }

            @Override
            public void ended() {}
        }));
    }

    @Override
    public void termChanged() {
        registries.forEach(each -> each.entries().publish());
    }

    @Override
    public void grantsChanged() {
        node.tryPost(renewals::proceed);
    }

    @Override
    public void setVoter(String value) {
        node.tryPost(() -> node.handle(new Event.DetailChanged(Details.VOTER, value)));
    }

    @Override
    public void saveConfirmedUntil(long millis) {
        if (!isClosed) {
            state = new SavedLeases(millis, List.copyOf(leases.ended()));
            saver.save();
        }
    }

    @Override
    public long nanos() {
        return node.now();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        if (!isClosed) {
            node.loop().schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public long randomId() {
        return ThreadLocalRandom.current().nextLong();
    }
}
