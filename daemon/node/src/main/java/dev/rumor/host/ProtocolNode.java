package dev.rumor.host;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.KnownMembers;
import dev.rumor.protocol.Node;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.liveness.Connectivity;
import dev.rumor.protocol.liveness.Observations;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The protocol of a node, as a state machine. It is a [Node], except in tests that replace it by a script.
public interface ProtocolNode {

    /// @param now monotonic nanoseconds
    List<Effect> handle(Event event, long now);

    Settings settings();

    Status status();

    /// Empty for a script, which has no member list.
    default Optional<KnownMembers> knownMembers() {
        return Optional.empty();
    }

    /// See [Node#observations]. A script has none.
    default Observations observations(Origin member) {
        return new Observations(List.of(), new Observations.Verdict(false, 0, 0, List.of()));
    }

    /// See [Node#isOverloaded].
    default boolean isOverloaded() {
        return false;
    }

    /// See [Node#isLivenessKnown].
    default boolean isLivenessKnown() {
        return true;
    }

    /// A script knows no faults.
    default Connectivity connectivity() {
        return new Connectivity(List.of(), List.of(), List.of());
    }

    /// See [Node#membersVersion].
    default long membersVersion() {
        return 0;
    }

    /// The number of active members, including this node.
    int activeMembers();

    /// The active members that have not stored all records of this node, see [Node#laggingMembers].
    List<String> laggingMembers();

    /// Whether all connected peers have received the records that were broadcast here, so that the process can
    /// end.
    boolean isIdle();

    /// A node without security.
    static ProtocolNode of(Settings settings, RandomGenerator random) {
        return of(settings, random, null, Map.of());
    }

    /// @param random the only source of random numbers
    /// @param signatures null without security
    /// @param details the node gets them with its start, so that its first entry in the member list has them
    static ProtocolNode of(
            Settings settings, RandomGenerator random, Signatures signatures, Map<String, String> details) {
        Node node = new Node(settings, random, signatures);
        return new ProtocolNode() {
            @Override
            public List<Effect> handle(Event event, long now) {
                List<Effect> effects = node.handle(event, now);
                if (event instanceof Event.Started) {
                    details.forEach(
                            (name, value) -> effects.addAll(node.handle(new Event.DetailChanged(name, value), now)));
                }
                return effects;
            }

            @Override
            public Settings settings() {
                return settings;
            }

            @Override
            public Status status() {
                return node.status();
            }

            @Override
            public Optional<KnownMembers> knownMembers() {
                return Optional.of(node.knownMembers());
            }

            @Override
            public Observations observations(Origin member) {
                return node.observations(member);
            }

            @Override
            public boolean isOverloaded() {
                return node.isOverloaded();
            }

            @Override
            public boolean isLivenessKnown() {
                return node.isLivenessKnown();
            }

            @Override
            public Connectivity connectivity() {
                return node.connectivity();
            }

            @Override
            public long membersVersion() {
                return node.membersVersion();
            }

            @Override
            public int activeMembers() {
                return node.activeMembers();
            }

            @Override
            public List<String> laggingMembers() {
                return node.laggingMembers();
            }

            @Override
            public boolean isIdle() {
                return node.isIdle();
            }
        };
    }
}
