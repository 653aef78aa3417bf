package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.StatusReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The state of a node.
@NullMarked
public final class Status extends WrappedResult<StatusReply> {

    Status(StatusReply content) {
        super(content);
    }

    public String name() {
        return content.getName();
    }

    public String cluster() {
        return content.getCluster();
    }

    /// The origin of the records that are broadcast on this node, see [RecordId]; empty until the node accepts records.
    public String origin() {
        return content.getOrigin();
    }

    /// The number of stored records.
    public long records() {
        return content.getRecords();
    }

    /// The size of the stored records.
    public long bytes() {
        return content.getBytes();
    }

    /// The stored records of each origin, ordered by origin.
    public List<Log> logs() {
        return content.getLogsList().stream().map(Log::new).toList();
    }

    /// The number of members, including this node.
    public int members() {
        return content.getMembers();
    }

    /// The number of members that this node is connected to.
    public int connected() {
        return content.getConnected();
    }

    public Limits limits() {
        return new Limits(content.getLimits());
    }

    /// The version of Rumor that the node runs.
    public String version() {
        return content.getVersion();
    }

    /// Whether the node keeps records only in memory.
    public boolean ephemeral() {
        return content.getEphemeral();
    }

    /// How far you can rely on the keys of the node.
    public Health health() {
        return new Health(content.getHealth());
    }

    /// The present members that have a disk fault or are too small, including this node.
    public List<MemberFault> faults() {
        return content.getFaultsList().stream().map(MemberFault::new).toList();
    }

    /// The seeds that have not answered, while the node is not [synchronised][Health#synchronised].
    public List<String> awaitedSeeds() {
        return content.getAwaitedSeedsList();
    }

    /// The stored records of one origin, as record numbers.
    public static final class Log extends WrappedResult<dev.rumor.proto.client.v2.Log> {

        Log(dev.rumor.proto.client.v2.Log content) {
            super(content);
        }

        public String origin() {
            return content.getOrigin();
        }

        /// The node has deleted the records up to this number, or has never received them.
        public long begin() {
            return content.getBegin();
        }

        /// The node has stored all records between `begin` and this number.
        public long stored() {
            return content.getStored();
        }

        /// All active members have stored the records up to this number.
        public long committed() {
            return content.getCommitted();
        }

        /// Whether all active members have stored all records that this node has stored.
        public boolean isCommitted() {
            return committed() >= stored();
        }
    }

    public static final class Limits extends WrappedResult<dev.rumor.proto.client.v2.Limits> {

        Limits(dev.rumor.proto.client.v2.Limits content) {
            super(content);
        }

        /// The maximum size of a payload in bytes.
        public long maxPayload() {
            return content.getMaxPayload();
        }

        /// Above this size of the log, the node deletes committed records.
        public long retainBytes() {
            return content.getRetainBytes();
        }

        /// The maximum size of the log; the setting `--when-full` determines what happens at this size.
        public long retainHard() {
            return content.getRetainHard();
        }
    }
}
