package dev.rumor.protocol;

import dev.rumor.protocol.log.Origin;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The records that other members have and this node lacks, and whether that knowledge is complete.
@NullMarked
public interface MissingLogs {

    /// For a node without peers.
    MissingLogs NONE = new MissingLogs() {
        @Override
        public Map<Origin, Long> of(String host) {
            return Collections.emptyMap();
        }

        @Override
        public boolean awaitsVector() {
            return false;
        }

        @Override
        public boolean hasComparedWithAll() {
            return true;
        }
    };

    /// For each log of the host with this name that lacks records, the last record that a peer has named. A log remains
    /// here while its peer is away, and leaves when all members have refused its records.
    Map<Origin, Long> of(String host);

    /// Whether a peer that can send records has not yet said which logs it has.
    boolean awaitsVector();

    /// Whether this node has learned the logs of all members that it can reach, at some time since its start. The first
    /// peer can be behind itself. In a tree, the neighbours stand for the other members.
    boolean hasComparedWithAll();
}
