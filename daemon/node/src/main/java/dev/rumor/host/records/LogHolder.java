package dev.rumor.host.records;

import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import org.jspecify.annotations.NullMarked;

/// Has positions in the logs that outlast their readers. The calls occur while the node handles an event.
@NullMarked
public interface LogHolder {

    /// The log should keep the records of this origin that follow the result.
    long releasedUpTo(Origin origin);

    /// All records of `from` that follow this number belong to another origin now.
    void moved(Origin from, long after, Origin to);

    /// The log of this origin does not exist any more.
    ///
    /// @param last the number of its last record
    void forgotten(Origin origin, long last);

    /// The members have deleted all records of a former member, and this node lacks some of them.
    void closed(Removal removal);
}
