package dev.rumor.host;

import dev.rumor.node.Version;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/// A node that responds to events with a script, and records the events.
public class ScriptedNode extends ProtocolNode {

    /// Returns the effects for an event.
    @FunctionalInterface
    public interface Script {
        List<Effect> effects(Event event, long now);
    }

    private final Script script;
    private final List<Event> events = new ArrayList<>();
    private final List<Long> times = new ArrayList<>();

    public ScriptedNode(Script script) {
        super(Settings.of("n1", "default", List.of(), false, Version.TEXT), new SplittableRandom(0));
        this.script = script;
    }

    public static ScriptedNode of(Function<Event, List<Effect>> script) {
        return new ScriptedNode((event, now) -> script.apply(event));
    }

    @Override
    public synchronized List<Effect> handle(Event event, long now) {
        events.add(event);
        times.add(now);
        return script.effects(event, now);
    }

    @Override
    public Optional<KnownMembers> knownMembers() {
        return Optional.empty();
    }

    @Override
    public boolean isOverloaded() {
        return false;
    }

    @Override
    public boolean isLivenessKnown() {
        return true;
    }

    @Override
    public long membersVersion() {
        return 0;
    }

    /// The status of a node without records and other members.
    @Override
    public Status status() {
        return new Status(new Origin("n1", 1), true, List.of(), List.of(), 0, 0, ClusterVersion.LOWEST, List.of());
    }

    @Override
    public int activeMembers() {
        return 0;
    }

    @Override
    public boolean isIdle() {
        return true;
    }

    public synchronized List<Event> events() {
        return List.copyOf(events);
    }

    /// The time of each event.
    public synchronized List<Long> times() {
        return List.copyOf(times);
    }

    public <E extends Event> List<E> events(Class<E> kind) {
        return events().stream()
                .flatMap(each -> kind.isInstance(each) ? Stream.of(kind.cast(each)) : Stream.empty())
                .toList();
    }
}
