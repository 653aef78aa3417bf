package dev.rumor.wire.clients;

import dev.rumor.client.AccessResult;
import dev.rumor.client.security.AccessList;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Rights;
import dev.rumor.proto.client.v2.AccessRequest;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.wire.clients.ClientOperation.Effect;
import dev.rumor.wire.clients.ClientOperation.Size;
import dev.rumor.wire.questions.AccessCodec;
import dev.rumor.wire.questions.AccessCodec.Submission;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The operations of `rumor access`.
@NullMarked
final class AccessOperations {

    static final ClientOperation<Submission, AccessResult> SUBMIT = new ClientOperation<>(
            "access",
            "access",
            Size.LARGE,
            Effect.WRITE,
            request -> request.getAccess().getStatementsCount() > 0,
            request -> submission(request.getAccess()),
            (caller, submission) -> caller.session().changeAccess(submission.statements(), submission.revokedName()),
            (reply, _, result) -> reply.getAccessBuilder()
                    .setMembers(result.members())
                    .putAllMissing(result.missing())
                    .setRefused(result.isRefused()),
            limits -> limits.with(
                    AccessRequest.getDescriptor(),
                    AccessRequest.STATEMENTS_FIELD_NUMBER,
                    AccessStatement.MAX_PER_REQUEST));

    static final ClientOperation<AccessRequest, AccessList> LIST = new ClientOperation<>(
            "access",
            "access",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasAccess,
            ClientRequest::getAccess,
            (caller, request) -> caller.session().listAccess(request.getName()),
            (reply, request, list) -> reply.setAccess(list.page(request.getAfter())));

    static final List<ClientOperation<?, ?>> ALL = List.of(SUBMIT, LIST);

    private AccessOperations() {}

    private static Submission submission(AccessRequest request) {
        String name = request.getName();
        return new Submission(
                AccessCodec.decode(request.getStatementsList()), name.isEmpty() ? "" : Rights.parseName(name));
    }
}
