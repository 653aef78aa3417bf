package dev.rumor.host;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.MissingLogs;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.leases.Roll;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.node.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The [Node] of a host. Tests override the methods to replace the protocol by a script.
public class ProtocolNode {

    private final Settings settings;
    private final Node node;
    private final Optional<Signatures> signatures;
    private final Map<String, String> details;

    /// A node without security.
    public ProtocolNode(Settings settings, RandomGenerator random) {
        this(settings, random, null, Map.of());
    }

    /// @param random the only source of random numbers
    /// @param signatures null without security
    /// @param details the node gets them with its start, so that its first entry in the member list has them
    public ProtocolNode(Settings settings, RandomGenerator random, Signatures signatures, Map<String, String> details) {
        this.settings = settings;
        this.node = new Node(settings, random, signatures);
        this.signatures = Optional.ofNullable(signatures);
        this.details = details;
    }

    /// @param now monotonic nanoseconds
    public List<Effect> handle(Event event, long now) {
        List<Effect> effects = node.handle(event, now);
        if (event instanceof Event.Started) {
            details.forEach((name, value) -> effects.addAll(node.handle(new Event.DetailChanged(name, value), now)));
        }
        return effects;
    }

    /// Only for the reads of [NodeView], which no script replaces.
    final Node core() {
        return node;
    }

    final Optional<Signatures> signatures() {
        return signatures;
    }

    public Settings settings() {
        return settings;
    }

    public Status status() {
        return node.status();
    }

    /// Empty for a script, which has no member list.
    public Optional<KnownMembers> knownMembers() {
        return Optional.of(node.knownMembers());
    }

    public Optional<Map<Origin, Long>> catchUpTarget() {
        return node.catchUpTarget();
    }

    public boolean isInTree() {
        return node.isInTree();
    }

    public boolean reachesMajority() {
        return node.reachesMajority();
    }

    /// Null while the directory has no origin.
    public Roll roll() {
        return node.roll();
    }

    public long stored(Origin origin) {
        return node.stored(origin);
    }

    public Map<Origin, Long> fetchTargets() {
        return node.fetchTargets();
    }

    public MissingLogs missingLogs() {
        return node.missingLogs();
    }

    /// Why the log accepts no records, or an empty string.
    public String diskProblem() {
        return node.diskProblem();
    }

    public boolean isOverloaded() {
        return node.isOverloaded();
    }

    public boolean isLivenessKnown() {
        return node.isLivenessKnown();
    }

    public long membersVersion() {
        return node.membersVersion();
    }

    /// The number of active members, including this node.
    public int activeMembers() {
        return node.activeMembers();
    }

    /// Whether all connected peers have received the records that were broadcast here, so that the process can end.
    public boolean isIdle() {
        return node.isIdle();
    }
}
