package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.text.Quantity;
import dev.rumor.proto.client.v2.FaultReport;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A member that runs, but cannot keep up with its cluster. If it has no disk fault and is not too small, its fault
/// has ended, and it is catching up.
@NullMarked
public final class MemberFault extends WrappedResult<FaultReport> {

    MemberFault(FaultReport content) {
        super(content);
    }

    /// The name of the member.
    public String member() {
        return content.getMember();
    }

    /// `full`, `hanging`, `read-only` or `failing`; empty if the disk works.
    public String disk() {
        return content.getDisk();
    }

    /// Whether the member cannot hold the keys of its cluster.
    public boolean tooSmall() {
        return content.getTooSmall();
    }

    /// For how long the member has been unable to store or apply some record; zero if it lacks none, and empty if it
    /// has not stated this.
    public Optional<Duration> behind() {
        return content.hasBehindMs() ? Optional.of(Duration.ofMillis(content.getBehindMs())) : Optional.empty();
    }

    /// The cause for people, such as `disk full` or `too small`.
    public String cause() {
        if (disk().isEmpty()) {
            return tooSmall() ? "too small" : "catching up";
        }
        return "disk " + disk() + (tooSmall() ? " and too small" : "");
    }

    /// The cause and the lag for people, such as `disk full, 42 s behind`.
    public String description() {
        return cause()
                + behind().map(time -> time.isZero()
                                ? ", not behind"
                                : ", " + Quantity.number(time.plusMillis(999).toSeconds()) + " s behind")
                        .orElse("");
    }
}
