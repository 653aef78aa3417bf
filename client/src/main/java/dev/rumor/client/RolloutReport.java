package dev.rumor.client;

import dev.rumor.client.internal.ChangeMessages;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.RolloutInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// A rollout as one node sees it: its plan, its hosts, the evidence for its values, and its next steps.
@NullMarked
public final class RolloutReport extends WrappedResult<RolloutInfo> {

    public enum State implements Labelled {
        RUNNING,
        /// A selected member is silent, or the advancing member is away. Healthy members keep the staged values.
        PAUSED,
        /// The new values have become stable.
        COMPLETED,
        /// A member has reported a failure.
        FAILED,
        /// A client has ended the rollout.
        ABORTED,
        /// Another write or rollout of one of the keys has ended the rollout.
        SUPERSEDED;

        public boolean hasEnded() {
            return this != RUNNING && this != PAUSED;
        }
    }

    public enum HostState implements Labelled {
        /// The stage of the member has not begun.
        WAITING,
        /// The stage has begun, and the member has not reported a result.
        SOAKING,
        HEALTHY,
        /// The member has returned to the stable values.
        FAILED,
        /// The report of the member is overdue.
        SILENT
    }

    /// The evidence for the new value of one key.
    public enum Coverage implements Labelled {
        /// A program has received the value, and a gate has passed afterwards.
        TESTED,
        /// The key has users, and none has tested the value.
        UNTESTED,
        UNUSED,
        /// No user is known, but some members could not say whether they use the key.
        UNKNOWN,
        UNCHANGED
    }

    /// Why a rollout lists a host.
    public enum Role {
        USER,
        /// A stage names the host by tag, or no user is known.
        MEMBER,
        /// The host could not say whether it uses the keys. It goes last, and the rollout does not need its report.
        UNKNOWN,
        /// The host was absent at the start, and gets no staged values.
        ABSENT,
        /// The host was in maintenance at the start, and gets no staged values.
        MAINTENANCE,
        /// The host has left the cluster since the start.
        LEFT,
        /// A job of the host for these keys does not run, so the host never counts as healthy.
        STOPPED
    }

    /// A member that the rollout has selected.
    public static final class Host extends WrappedResult<RolloutInfo.Host> {

        private final HostState state;

        private Host(RolloutInfo.Host content) {
            super(content);
            this.state = Labels.parseInRollout(HostState.values(), content.getState(), "state of a host");
        }

        public String name() {
            return content.getName();
        }

        /// The index of the first stage that selects this member.
        public int stage() {
            return content.getStage();
        }

        public HostState state() {
            return state;
        }

        /// Why the member has failed or is not awaited, or that it became healthy without a gate; otherwise empty.
        public String reason() {
            return content.getReason();
        }

        /// See [RolloutReport#reasonWithoutOutput].
        public String reasonWithoutOutput() {
            return content.hasReasonWithoutOutput() ? content.getReasonWithoutOutput() : reason();
        }

        public Role role() {
            return content.getHasStoppedJob() ? Role.STOPPED : Labels.parse(content.getRole(), Role.UNKNOWN);
        }

        @Override
        public String toString() {
            return name() + " " + state.label();
        }
    }

    /// The terms that a deployment adds to a rollout.
    public static final class Deployment extends WrappedResult<RolloutInfo.Deployment> {

        private Deployment(RolloutInfo.Deployment content) {
            super(content);
        }

        public boolean allowsUntested() {
            return content.getAllowUntested();
        }

        /// When the daemon aborts the deployment.
        public Instant deadline() {
            return Instant.ofEpochMilli(content.getDeadlineMs());
        }

        /// The numbers of the stages after which the deployment waits for an approval, from 1.
        public List<Integer> approvals() {
            return content.getApproveAfterList();
        }
    }

    private final State state;
    private final List<RolloutStage> stages;
    private final List<Host> hosts;
    private final Map<String, Coverage> coverage;

    /// @throws IllegalArgumentException if the message is invalid
    RolloutReport(RolloutInfo content) {
        super(content);
        this.state = Labels.parseInRollout(State.values(), content.getState(), "state");
        this.stages = content.getPlan().getStagesList().stream()
                .map(RolloutStage::parse)
                .toList();
        this.hosts = content.getHostsList().stream().map(Host::new).toList();
        this.coverage = content.getCoverageMap().entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, each -> Labels.parse(each.getValue(), Coverage.UNKNOWN)));
    }

    // --- the plan

    public String id() {
        return content.getId();
    }

    /// Empty if it is not known.
    public String author() {
        return content.getAuthor();
    }

    /// Whether the author is the name of a token or certificate.
    public boolean isAuthorVerified() {
        return content.getAuthorVerified();
    }

    public String message() {
        return content.getPlan().getMessage();
    }

    public Instant started() {
        return Instant.ofEpochMilli(content.getStartedMs());
    }

    /// The changes of the keys that the client may get. Each call copies the values.
    public List<KeyChange> changes() {
        return content.getPlan().getChangesList().stream()
                .map(ChangeMessages::fromProtobuf)
                .toList();
    }

    /// The keys of [#changes].
    public List<String> keys() {
        return content.getPlan().getChangesList().stream()
                .map(each -> each.getKey())
                .toList();
    }

    /// The number of the other keys. Unless it is zero, the message and the details of failures are hidden too,
    /// because they can quote a value.
    public int hiddenKeys() {
        return content.getHiddenKeys();
    }

    public List<RolloutStage> stages() {
        return stages;
    }

    public Duration soak() {
        return Duration.ofMillis(content.getPlan().getSoakMs());
    }

    /// How many selected members may stay silent without pausing the rollout.
    public int tolerated() {
        return content.getPlan().getTolerated();
    }

    /// The services that the plan has named.
    public List<String> services() {
        return content.getServicesList();
    }

    /// Empty for a plain rollout.
    public Optional<Deployment> deployment() {
        return content.hasDeployment() ? Optional.of(new Deployment(content.getDeployment())) : Optional.empty();
    }

    /// Whether a selected member had a passing check at the start, or was the starting member and had a
    /// `watch --exec`. Such a command on another member is a gate too, but is not known in advance.
    public boolean hasGates() {
        return content.getHasGates();
    }

    // --- the progress

    public State state() {
        return state;
    }

    /// Why the rollout is paused or has ended; may be empty.
    public String reason() {
        return content.getReason();
    }

    /// The reason without the output of a failed gate, which can quote any value that the program of the gate reads.
    public String reasonWithoutOutput() {
        return content.hasReasonWithoutOutput() ? content.getReasonWithoutOutput() : reason();
    }

    /// The index of the current or last stage in [#stages], from 0.
    public int stage() {
        return content.getStage();
    }

    /// The member that begins the next stage.
    public String advancingMember() {
        return content.getAdvancingMember();
    }

    /// All selected members, sorted by stage and name.
    public List<Host> hosts() {
        return hosts;
    }

    /// The members that a stage adds to the earlier ones.
    public List<Host> hostsOf(int stageIndex) {
        return hosts.stream().filter(host -> host.stage() == stageIndex).toList();
    }

    /// Completes the words "waiting for"; empty after the end.
    public String waitingFor() {
        return content.getWaitingFor();
    }

    /// Whether the rollout is paused until a client approves the current stage.
    public boolean awaitsApproval() {
        return content.getAwaitsApproval();
    }

    /// The soak time that the current and the later stages still need.
    public Duration remaining() {
        return Duration.ofMillis(content.getRemainingMs());
    }

    /// The requests with which clients have changed the rollout, the oldest first.
    public List<RolloutAction> actions() {
        return content.getActionsList().stream().flatMap(RolloutAction::of).toList();
    }

    /// Whether the reports differ in more than the remaining time.
    public boolean hasChangedSince(RolloutReport earlier) {
        return !earlier.content.equals(content.toBuilder()
                .setRemainingMs(earlier.content.getRemainingMs())
                .build());
    }

    // --- the result

    public Optional<Instant> ended() {
        return content.hasEndedMs() ? Optional.of(Instant.ofEpochMilli(content.getEndedMs())) : Optional.empty();
    }

    /// Whether the rollout has completed. A deployment must also have tested each key that has users, unless its
    /// plan allows untested keys.
    public boolean hasSucceeded() {
        return state == State.COMPLETED
                && (untestedKeys() == 0
                        || deployment().map(Deployment::allowsUntested).orElse(true));
    }

    /// Whether the deadline has passed while the deployment waited for a program to read a value.
    public boolean hasMissedRead() {
        return content.getMissedRead();
    }

    /// Whether a client has restored the previous values. The state remains `COMPLETED`.
    public boolean isUndone() {
        return actions().stream().anyMatch(each -> each.kind() == RolloutAction.Kind.UNDO);
    }

    /// By key, for the keys that the client may get.
    public Map<String, Coverage> coverage() {
        return coverage;
    }

    /// The keys with this coverage, sorted.
    public List<String> keys(Coverage wanted) {
        return coverage.keySet().stream()
                .filter(key -> coverage.get(key) == wanted)
                .sorted()
                .toList();
    }

    /// The number of keys that are [Coverage#UNTESTED], including hidden ones.
    public int untestedKeys() {
        return content.getUntestedKeys();
    }

    @Override
    public String toString() {
        return "rollout " + id() + " " + state.label() + (reason().isEmpty() ? "" : ": " + reason());
    }
}
