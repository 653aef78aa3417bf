package dev.rumor.requests;

import dev.rumor.client.Receipts;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Stops a node that may not return. It first hands its records over and leaves the cluster. If that fails, the
/// others remove it later, and it ends with a failure unless another member has its records.
record FinalDeparture(NodeRequests parts) {

    /// How long the other members can take to store the last records.
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

    CompletableFuture<Void> run() {
        Answer<List<Origin>> lost = new Answer<>(parts.node());
        lost.runOnLoop(() -> leave().whenComplete((hasLeft, failure) -> lost.runOnLoop(() -> {
            if (failure == null && hasLeft && parts.keys().contact().isSynchronised()) {
                lost.succeeded(List.of());
            } else {
                findLastCopies().thenAccept(lost::succeeded);
            }
        })));
        return lost.exceptionally(stopped -> List.of()).thenCompose(this::close);
    }

    private CompletableFuture<Boolean> leave() {
        Answer<Boolean> left = new Answer<>(parts.node());
        if (parts.node().view().hasPeers()) {
            parts.handler()
                    .changeMembership(
                            number -> new Event.LeaveRequested(number, LEAVE_TIMEOUT, true),
                            left.then(none -> left.succeeded(true)));
        } else {
            left.succeeded(false);
        }
        return left;
    }

    /// The logs whose newest records no other member is known to have. A member has its own records. The only
    /// member of a cluster has nobody to give them to.
    private CompletableFuture<List<Origin>> findLastCopies() {
        Status status = parts.node().view().status();
        boolean isSynchronised = parts.keys().contact().isSynchronised();
        boolean isOnlyMember = status.members().size() == 1;
        boolean lacksRecipient = isOnlyMember
                ? !isSynchronised
                : status.members().size() > 1 && status.members().stream().noneMatch(FinalDeparture::keepsRecords);
        List<Origin> lost = new ArrayList<>();
        List<CompletableFuture<?>> questions = new ArrayList<>();
        if (isSynchronised
                && isOnlyMember
                && status.logs().stream().anyMatch(log -> !log.origin().equals(status.origin()))) {
            parts.log()
                    .warn("this node is the last member of its cluster, so no other node keeps the records and keys");
        }
        for (Status.LogStatus log : status.logs()) {
            boolean hasOtherWriter = status.members().stream()
                    .anyMatch(each -> each.member().origin().equals(log.origin())
                            && each.reachability() != Status.Reachability.SELF);
            if (lacksRecipient) {
                lost.add(log.origin());
            } else if (!hasOtherWriter && log.committed() < log.stored().number()) {
                Answer<Optional<Receipts>> answer = new Answer<>(parts.node());
                parts.handler().requestReceipts(log.origin(), log.stored().number(), answer);
                questions.add(answer.exceptionally(stopped -> Optional.empty()).thenAccept(receipts -> {
                    if (receipts.map(Receipts::stored).orElse(0) < 2) {
                        lost.add(log.origin());
                    }
                }));
            }
        }
        return CompletableFuture.allOf(questions.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> lost);
    }

    /// An ephemeral member that is absent has probably lost the records that it had confirmed.
    private static boolean keepsRecords(Status.MemberStatus other) {
        return other.reachability() != Status.Reachability.SELF
                && (other.reachability() != Status.Reachability.ABSENT
                        || !other.member().isEphemeral());
    }

    private CompletableFuture<Void> close(List<Origin> lost) {
        if (lost.isEmpty()) {
            return parts.node().close();
        }
        String reason = "this node stops although no other member has confirmed the newest records of "
                + lost.getFirst() + (lost.size() > 1 ? " and of " + (lost.size() - 1) + " more origins" : "")
                + "; they may be lost";
        parts.log().warn(reason);
        return parts.node().closeWithFailure(reason);
    }
}
