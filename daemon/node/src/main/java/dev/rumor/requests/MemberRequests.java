package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.Session.Evicted;
import dev.rumor.client.DoctorReport;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Approval;
import dev.rumor.client.security.Rights;
import dev.rumor.host.Callback;
import dev.rumor.host.NodeState;
import dev.rumor.keys.history.RequestChanges;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.leases.Leases;
import dev.rumor.security.NodeSecurity;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// One request of a client that examines or removes members.
record MemberRequests(NodeRequests parts, Principal client, RequestChanges changes) {

    private static final String REMOTE_CHANGE =
            "this node does not use encryption, so only programs on its host can remove"
                    + " members; run the command there, or start the nodes with --secret-file";

    void examine(Answer<DoctorReport> answer) {
        boolean isAdmin = client.rights().isAdmin();
        answer.runOnLoop(() -> answer.onCancel(parts.doctor().examine(isAdmin, answer)));
    }

    void leave(Duration within, Answer<String> answer) {
        Checks.allow(client.rights().denial(Rights.Action.ADMIN, ""));
        checkPlace();
        ProgramsAtStop programs = new ProgramsAtStop(parts);
        Runnable leave = () -> {
            changes.add("leave", "member", parts.node().view().name());
            change(
                    number -> new Event.LeaveRequested(number, within),
                    "left the cluster",
                    answer,
                    () -> {
                        answer.succeeded(parts.node().view().name());
                        parts.consumers().local().memberLeft();
                        parts.leases().memberLeft();
                        parts.jobs().memberLeft();
                        parts.restarts().memberLeft();
                        parts.node().close();
                    },
                    programs::resume);
        };
        // The request continues if the client goes away, so that the announcement does not outlast a failure.
        answer.runOnLoop(
                () -> programs.prepareLeave().thenRun(() -> parts.node().tryPost(leave)));
    }

    private void checkPlace() {
        if (parts.security() == null && !client.isOnThisHost()) {
            throw new NodeException(ErrorCode.DENIED, REMOTE_CHANGE);
        }
    }

    void evict(String name, boolean isForced, String approval, boolean isPreview, Answer<Evicted> answer) {
        Checks.allow(client.rights().denial(Rights.Action.ADMIN, ""));
        byte[] signature = Checks.parse(() -> Base64.getDecoder().decode(approval));
        answer.runOnLoop(() -> {
            NodeState state = parts.node().view().state();
            if (confirmsRemovals(name, isForced, isPreview, answer)) {
                return;
            }
            String origin = state.status().members().stream()
                    .map(Status.MemberStatus::member)
                    .filter(each -> each.name().equals(name))
                    .reduce((one, other) -> other.joinedMillis() >= one.joinedMillis() ? other : one)
                    .map(each -> each.origin().toString())
                    .orElse("");
            NodeSecurity security = parts.security();
            boolean isApproved = security != null
                    && security.isSignedByAdmin(
                            Approval.statement(state.settings().cluster(), origin), signature);
            Consumer<Boolean> reply = isConfirmed -> answer.succeeded(new Evicted(origin, !isConfirmed));
            if (isPreview) {
                reply.accept(security == null || isApproved);
            } else {
                LongFunction<Event> event =
                        number -> new Event.EvictRequested(number, name, isForced, isApproved ? approval : "");
                changes.add("evict", "member", name);
                checkPlace();
                Optional<String> admin = isApproved ? Optional.of(NodeSecurity.adminOf(signature)) : Optional.empty();
                Runnable confirm = () -> parts.access()
                        .ifPresentOrElse(
                                access -> access.evictions().confirm(origin, admin, reply), () -> reply.accept(true));
                Runnable done = () -> {
                    if (isForced) {
                        parts.leases().leases().confirmRemovals();
                    }
                    confirm.run();
                };
                change(event, "evicted '" + name + "'", answer, done, () -> {});
            }
        });
    }

    /// The members that this side has removed can be the majority, so only force gives them up.
    ///
    /// @return whether the request is answered
    private boolean confirmsRemovals(String name, boolean isForced, boolean isPreview, Answer<Evicted> answer) {
        Leases leases = parts.leases().leases();
        Optional<Removal> named = leases.electorate().unconfirmed().stream()
                .filter(each -> isForced && each.origin().name().equals(name))
                .findAny();
        if (named.isPresent() && !isPreview) {
            changes.add("evict", "member", name);
            checkPlace();
            leases.confirmRemovals();
            parts.log()
                    .info(
                            "confirmed the removal of '{}' and of all other absent members, as requested by client {}",
                            name,
                            client.address());
            changes.finish(null);
        }
        named.ifPresent(each -> answer.succeeded(new Evicted(each.origin().toString(), false)));
        return named.isPresent();
    }

    /// @param description the text for the log
    /// @param done runs after the change, even if the client has gone away
    private void change(
            LongFunction<Event> event, String description, Answer<?> answer, Runnable done, Runnable refused) {
        parts.handler().changeMembership(event, new Callback<>() {
            @Override
            public void succeeded(Void none) {
                String name =
                        parts.security() == null ? "" : "'" + client.rights().name() + "' at ";
                parts.log().info("{}, as requested by client {}{}", description, name, client.address());
                changes.finish(null);
                done.run();
            }

            @Override
            public void failed(NodeException failure) {
                changes.finish(failure);
                refused.run();
                answer.failed(failure);
            }
        });
    }
}
