package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.StatusReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The state of a node.
@NullMarked
public final class Status extends WrappedResult<StatusReply> {

    Status(StatusReply message) {
        super(message);
    }

    public String name() {
        return message.getName();
    }

    public String cluster() {
        return message.getCluster();
    }

    /// The origin of the records that are broadcast on this node, see [RecordId]; empty until the node accepts records.
    public String origin() {
        return message.getOrigin();
    }

    /// The number of stored records.
    public long records() {
        return message.getRecords();
    }

    /// The size of the stored records.
    public long bytes() {
        return message.getBytes();
    }

    /// The stored records of each origin, ordered by origin.
    public List<Log> logs() {
        return message.getLogsList().stream().map(Log::new).toList();
    }

    /// The number of members, including this node.
    public int members() {
        return message.getMembers();
    }

    /// The number of members that this node is connected to.
    public int connected() {
        return message.getConnected();
    }

    public Limits limits() {
        return new Limits(message.getLimits());
    }

    /// The version of Rumor that the node runs.
    public String version() {
        return message.getVersion();
    }

    /// Whether the node keeps records only in memory.
    public boolean ephemeral() {
        return message.getEphemeral();
    }

    /// How far you can rely on the keys of the node.
    public Health health() {
        return new Health(message.getHealth());
    }

    /// The present members that have a disk fault or are too small, including this node.
    public List<MemberFault> faults() {
        return message.getFaultsList().stream().map(MemberFault::new).toList();
    }

    /// The seeds that have not answered, while the node is not [synchronised][Health#synchronised].
    public List<String> awaitedSeeds() {
        return message.getAwaitedSeedsList();
    }

    /// The stored records of one origin, as record numbers.
    public static final class Log extends WrappedResult<dev.rumor.proto.client.v2.Log> {

        Log(dev.rumor.proto.client.v2.Log message) {
            super(message);
        }

        public String origin() {
            return message.getOrigin();
        }

        /// The node has deleted the records up to this number, or has never received them.
        public long begin() {
            return message.getBegin();
        }

        /// The node has stored all records between `begin` and this number.
        public long stored() {
            return message.getStored();
        }

        /// All active members have stored the records up to this number.
        public long committed() {
            return message.getCommitted();
        }

        /// Whether all active members have stored all records that this node has stored.
        public boolean isCommitted() {
            return committed() >= stored();
        }
    }

    public static final class Limits extends WrappedResult<dev.rumor.proto.client.v2.Limits> {

        Limits(dev.rumor.proto.client.v2.Limits message) {
            super(message);
        }

        /// The maximum size of a payload in bytes.
        public long maxPayload() {
            return message.getMaxPayload();
        }

        /// Above this size of the log, the node deletes committed records.
        public long retainBytes() {
            return message.getRetainBytes();
        }

        /// The maximum size of the log; the setting `--when-full` determines what happens at this size.
        public long retainHard() {
            return message.getRetainHard();
        }
    }
}
