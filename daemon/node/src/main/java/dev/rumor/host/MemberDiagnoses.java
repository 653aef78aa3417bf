package dev.rumor.host;

import dev.rumor.api.NodeException;
import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.wire.Labels;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.liveness.Connectivity;
import dev.rumor.protocol.liveness.Observations;
import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts the evidence of the failure detector to the types of the API.
@NullMarked
final class MemberDiagnoses {

    private MemberDiagnoses() {}

    /// Call this method on the event loop.
    ///
    /// @throws NodeException if no member has this name
    static Session.Diagnosed of(ProtocolNode node, String name) {
        MemberStatus status = node.status().members().stream()
                .filter(each -> each.member().name().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(name));
        Observations observations = node.core().observations(status.member().origin());
        Observations.Verdict verdict = observations.verdict();
        Connectivity connectivity = node.core().connectivity();
        MemberDiagnosis diagnosis = DiagnosisResults.diagnosis(
                ApiMapper.member(status),
                verdict.isSuspected(),
                verdict.recentAbsences(),
                Duration.ofMillis(Math.ceilDiv(verdict.heldNanos(), 1_000_000)),
                observations.observers().stream().map(MemberDiagnoses::observer).toList(),
                verdict.changes().stream().map(MemberDiagnoses::change).toList(),
                connectivity.brokenLinks().stream().map(MemberDiagnoses::link).toList(),
                connectivity.flapping().stream().map(Origin::name).toList());
        String key = ApiMapper.key(status.member().proof().key());
        return new Session.Diagnosed(diagnosis, Optional.of(key).filter(text -> !text.isEmpty()));
    }

    /// An invalid name can have any length, so the message does not repeat it.
    private static NodeException unknown(String name) {
        String problem = Origin.isName(name)
                ? "no member has the name '" + name + "'"
                : "no member has this name: a name has 1 to 64 characters of A-Z a-z 0-9 . _ -";
        return new NodeException(ErrorCode.NOT_KNOWN, problem + "; `rumor members` lists the members");
    }

    private static MemberDiagnosis.Observer observer(Observations.Observer observer) {
        return DiagnosisResults.observer(
                observer.origin().name(),
                Labels.label(observer.state()),
                observer.heardMillis(),
                observer.roundTripMicros());
    }

    private static MemberDiagnosis.Change change(Observations.Change change) {
        return DiagnosisResults.change(Instant.ofEpochMilli(change.millis()), Labels.label(change.kind()));
    }

    private static MemberDiagnosis.BrokenLink link(Connectivity.BrokenLink link) {
        return DiagnosisResults.brokenLink(link.one().name(), link.other().name());
    }
}
