package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.DiagnosisReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Explains why one node considers a member present or absent.
@NullMarked
public final class MemberDiagnosis extends WrappedResult<DiagnosisReply> {

    MemberDiagnosis(DiagnosisReply content) {
        super(content);
    }

    public Member member() {
        return new Member(content.getMember());
    }

    /// Whether the member is unreachable, but not absent yet.
    public boolean suspected() {
        return content.getSuspected();
    }

    /// How often the member was absent recently.
    public int recentAbsences() {
        return content.getRecentAbsences();
    }

    /// How long a flapping member that is reachable again remains absent, or zero.
    public Duration heldAbsent() {
        return Duration.ofMillis(content.getHeldAbsentMs());
    }

    /// The reachable members that hear the member, have lost it or cannot connect to it, ordered by name.
    public List<Observer> observers() {
        return content.getObserversList().stream().map(Observer::new).toList();
    }

    /// The last changes that the node has seen since its start, the oldest one first.
    public List<Change> changes() {
        return content.getChangesList().stream().map(Change::new).toList();
    }

    /// All broken links that the node knows, including those between other members.
    public List<BrokenLink> brokenLinks() {
        return content.getBrokenLinksList().stream().map(BrokenLink::new).toList();
    }

    /// The names of all members that were absent several times recently.
    public List<String> flappingMembers() {
        return content.getFlappingMembersList();
    }

    /// Whether the member was absent several times recently.
    public boolean flapping() {
        return flappingMembers().contains(member().name());
    }

    public static final class Observer extends WrappedResult<DiagnosisReply.Observer> {

        Observer(DiagnosisReply.Observer content) {
            super(content);
        }

        public String name() {
            return content.getName();
        }

        /// `heard`, `lost` (the heartbeats have ended), or `broken` (the observer cannot connect to the member, but
        /// other members can).
        public String state() {
            return content.getState();
        }

        /// Empty if never. Another node reports only changes, so this is the current time while it hears the member.
        public Optional<Instant> lastHeard() {
            return Optional.of(content.getHeardMs())
                    .filter(millis -> millis > 0)
                    .map(Instant::ofEpochMilli);
        }

        /// Empty if it is unknown. The value of another node is that of its last report.
        public Optional<Duration> roundTrip() {
            return Optional.of(content.getRoundTripUs())
                    .filter(micros -> micros > 0)
                    .map(micros -> Duration.ofNanos(micros * 1_000L));
        }
    }

    public static final class Change extends WrappedResult<DiagnosisReply.Change> {

        Change(DiagnosisReply.Change content) {
            super(content);
        }

        public Instant time() {
            return Instant.ofEpochMilli(content.getTimeMs());
        }

        /// `unreachable` (the member is suspected), `stopped` (the same, after it has announced its stop), `reachable`
        /// (the suspicion has ended), `absent`, or `present` (the absence has ended).
        public String kind() {
            return content.getKind();
        }
    }

    /// The names of two reachable members that cannot connect to each other.
    public static final class BrokenLink extends WrappedResult<DiagnosisReply.BrokenLink> {

        BrokenLink(DiagnosisReply.BrokenLink content) {
            super(content);
        }

        public String one() {
            return content.getOne();
        }

        public String other() {
            return content.getOther();
        }
    }
}
