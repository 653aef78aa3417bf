package dev.rumor.state.apply;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.history.HistoryRecorder;
import dev.rumor.state.map.StateMap;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What the parts of a replica share: the map, its history, the options, the inputs, the links, the phase, and the
/// effects of the current event.
@NullMarked
public final class ReplicaContext {

    private final ReplicaOptions options;
    private final ReplicaInputs inputs;
    private final Phase.Conditions conditions;
    private final StateMap map;
    private final HistoryRecorder history;
    private final NavigableMap<Long, String> links = new TreeMap<>();
    private Phase phase = Phase.STARTING;
    private List<ReplicaEffect> effects = new ArrayList<>();

    /// The effects whose answers would change the map, while the store is behind.
    private final List<ReplicaEffect> requests = new ArrayList<>();

    public ReplicaContext(ReplicaOptions options, ReplicaInputs inputs, Phase.Conditions conditions, StateMap map) {
        this.options = options;
        this.inputs = inputs;
        this.conditions = conditions;
        this.map = map;
        this.history = new HistoryRecorder(map, options.history().values(), inputs::wallMillis);
    }

    public StateMap map() {
        return map;
    }

    public HistoryRecorder history() {
        return history;
    }

    /// The name of the member at each link. Only [Contact] changes it.
    public NavigableMap<Long, String> links() {
        return links;
    }

    public ReplicaOptions options() {
        return options;
    }

    public Limits limits() {
        return options.limits();
    }

    public Status status() {
        return inputs.status();
    }

    /// All members, including this one.
    public Stream<Member> members() {
        return status().members().stream().map(Status.MemberStatus::member);
    }

    public Set<Origin> memberOrigins() {
        return members().map(Member::origin).collect(Collectors.toCollection(TreeSet::new));
    }

    public long nanos() {
        return inputs.nanos();
    }

    public long wallMillis() {
        return inputs.wallMillis();
    }

    public int maxMesh() {
        return inputs.maxMesh();
    }

    public long diskCapacity() {
        return inputs.diskCapacity();
    }

    public boolean isLogWritable() {
        return inputs.isLogWritable();
    }

    public Phase phase() {
        return phase;
    }

    public void enter(Phase next) {
        phase = next;
    }

    public boolean may(Phase.Action action) {
        return phase.allows(action, conditions);
    }

    // --- effects

    public void emit(ReplicaEffect effect) {
        effects.add(effect);
    }

    /// Like [#emit], for an effect whose answer changes the map.
    public void request(ReplicaEffect effect) {
        requests.add(effect);
    }

    public void send(long link, byte[] message) {
        emit(new ReplicaEffect.Send(link, message));
    }

    public void post(Event event) {
        emit(new ReplicaEffect.Post(event));
    }

    public void warn(String text) {
        warn(ReplicaEffect.Warn.Kind.GENERAL, text);
    }

    public void warn(ReplicaEffect.Warn.Kind kind, String text) {
        emit(new ReplicaEffect.Warn(kind, text));
    }

    void releaseRequests() {
        effects.addAll(requests);
        requests.clear();
    }

    public List<ReplicaEffect> takeEffects() {
        if (effects.isEmpty()) {
            return List.of();
        }
        List<ReplicaEffect> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }
}
