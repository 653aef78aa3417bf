package dev.rumor.protocol.links;

import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Hello;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How far the peer of a link has identified itself. [Links] decides each step:
///
/// ```
/// CONNECTED ──▶ IDENTIFIED ──▶ ACCEPTED
///                    └───────▶ DISPUTED
/// ```
///
/// A link can be closed in any state. Only an accepted link has a rival, and this rival is not accepted.
@NullMarked
final class LinkHandshake {

    private enum State {
        CONNECTED,
        /// The hello message of the peer has arrived.
        IDENTIFIED,
        /// A process with the same identity has answered. The two decide which one continues, and that one connects
        /// again.
        DISPUTED,
        ACCEPTED
    }

    private State state = State.CONNECTED;
    private @Nullable Hello hello;
    private String key = "";

    /// The cluster version in the last hello message of this node; null before the first one.
    private @Nullable ClusterVersion statedVersion;

    /// Whether this node has asked for another process with the name of this peer.
    private boolean wasQuestioned;

    /// The link of another process with the name of this peer. It replaces this link at the deadline.
    private @Nullable Link rival;

    private long rivalDeadline;

    // --- transitions

    void authenticated(String publicKey) {
        key = publicKey;
    }

    void helloSent(ClusterVersion version) {
        assert statedVersion == null || !version.isBefore(statedVersion) : "the cluster version never falls";
        statedVersion = version;
    }

    void identified(Hello peer) {
        advance(State.CONNECTED, State.IDENTIFIED);
        hello = peer;
    }

    /// A repeated hello message changes only the cluster version, so a peer cannot change its identity.
    void versionAgreed(ClusterVersion version) {
        hello = hello().with(version);
    }

    void questioned() {
        wasQuestioned = true;
    }

    void disputed() {
        advance(State.IDENTIFIED, State.DISPUTED);
    }

    void accepted() {
        advance(State.IDENTIFIED, State.ACCEPTED);
    }

    private void advance(State from, State to) {
        assert state == from : "a handshake cannot go from " + state + " to " + to;
        state = to;
    }

    void challenged(Link other, long deadline) {
        assert isAccepted() && !other.isAccepted() : "only a waiting link challenges an accepted one";
        assert other.name().equals(hello().origin().name()) : "a rival has the same name";
        rival = other;
        rivalDeadline = deadline;
    }

    void challengeEnded() {
        rival = null;
    }

    // --- queries

    boolean isIdentified() {
        return state != State.CONNECTED;
    }

    boolean isDisputed() {
        return state == State.DISPUTED;
    }

    boolean isAccepted() {
        return state == State.ACCEPTED;
    }

    boolean isHelloSent() {
        return statedVersion != null;
    }

    /// Whether the peer has got a hello message with this cluster version.
    boolean hasStated(ClusterVersion version) {
        return statedVersion != null && !statedVersion.isBefore(version);
    }

    /// Whether this is the answer to the ping that a rival has caused.
    boolean answersChallenge(Message.Pong pong) {
        return rival != null && pong.number() == rival.id();
    }

    /// Requires [#isIdentified].
    Hello hello() {
        return Objects.requireNonNull(hello);
    }

    String key() {
        return key;
    }

    boolean wasQuestioned() {
        return wasQuestioned;
    }

    @Nullable
    Link rival() {
        return rival;
    }

    long rivalDeadline() {
        return rivalDeadline;
    }
}
