package dev.rumor.doctor;

import static dev.rumor.client.Finding.Severity.CRITICAL;
import static dev.rumor.client.Finding.Severity.WARNING;

import dev.rumor.client.Finding;
import dev.rumor.client.Finding.Severity;
import dev.rumor.client.Health;
import dev.rumor.client.MemberFault;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.host.KeyLimit;
import dev.rumor.host.NodeState;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.protocol.liveness.Connectivity;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.questions.DoctorCodec.Overdue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The findings that this node contributes to a report. They need only its memory.
record OwnFindings(String name, KeyValues keys, Optional<NodeSecurity> security) {

    /// A write that would exceed a limit is refused, so the keys rarely reach 100 %.
    private static final int CRITICAL_PERCENT = 98;

    /// Returns the findings about this node first, because an answer has a limited size.
    List<Finding> find(NodeState state, List<Overdue> overdue, List<Finding> ofHost) {
        if (keys.refusal().isPresent()) {
            return critical("duplicate", keys.refusal().get()).stream().toList();
        }
        List<Finding> findings = new ArrayList<>(
                keys.restoreRefusals().findings(name, keys.outOfContact().isPresent()));
        Optional<MemberFault> fault = state.faults().stream()
                .filter(each -> each.member().equals(name))
                .findAny();
        Optional<Finding> disk = fault.filter(each -> !each.disk().isEmpty()).map(OwnFindings::of);
        String problem = state.keys().orElseThrow().problem();
        // A fault also causes a lag, and a full disk lowers the capacity. Their remedies would mislead.
        if (!problem.isEmpty()) {
            critical("capacity", problem).ifPresent(findings::add);
        } else if (disk.isEmpty()) {
            keyLimit(state).ifPresent(findings::add);
            readiness()
                    .or(() -> fault.map(OwnFindings::of))
                    .or(() -> lag(state, overdue))
                    .ifPresent(findings::add);
        }
        Stream.of(
                        disk,
                        recordLog(state),
                        undecodable(),
                        undecodableEntries(),
                        silentSeeds(state),
                        security.flatMap(this::certificate))
                .flatMap(Optional::stream)
                .forEach(findings::add);
        findings.addAll(DeletionFindings.of(name, keys.deletionWarnings()));
        // A faulty disk also explains why its files could not be checked.
        ofHost.stream()
                .filter(each -> disk.isEmpty() || !List.of("disk", "unknown").contains(each.kind()))
                .forEach(findings::add);
        for (Origin each : state.connectivity().map(Connectivity::flapping).orElse(List.of())) {
            findings.add(DiagnosisResults.finding(
                    WARNING,
                    "flapping",
                    each.name(),
                    name + " has lost it several times in the last minutes",
                    "check the load and the network of this host, or raise --failure-timeout"));
        }
        return findings;
    }

    static Finding of(MemberFault fault) {
        if (fault.disk().isEmpty()) {
            return fault.tooSmall()
                    ? DiagnosisResults.finding(
                            CRITICAL, "capacity", fault.member(), fault.description(), "raise its heap (-Xmx)")
                    : DiagnosisResults.finding(
                            WARNING, "lagging", fault.member(), fault.description(), "wait, or read its log");
        }
        String remedy = switch (fault.disk()) {
            case "full" -> "free space on the disk of its data directory";
            case "read-only" -> "repair the file system of its data directory, and mount it for writing";
            default -> "check the device of its data directory, and the log of the kernel";
        };
        return DiagnosisResults.finding(CRITICAL, "disk", fault.member(), fault.description(), remedy);
    }

    private Optional<Finding> keyLimit(NodeState state) {
        Health.Keys usage = state.keys().orElseThrow();
        KeyLimit limit = KeyLimit.of(usage);
        // The member that sets the limit reports it.
        boolean isOwn = !limit.isCapacity() || usage.limitedBy().equals(name);
        return limit.isNear() && isOwn
                ? found(
                        limit.percent() >= CRITICAL_PERCENT ? CRITICAL : WARNING,
                        "capacity",
                        limit.describe(),
                        "delete keys, or raise this limit; a capacity grows with the heap (-Xmx) and the disk")
                : Optional.empty();
    }

    private Optional<Finding> recordLog(NodeState state) {
        return state.isLogNearlyFull()
                ? found(
                        WARNING,
                        "capacity",
                        "its record log is " + state.logPercent() + " % full, because other members lack records",
                        "repair or evict the absent and lagging members, or raise --retain-hard")
                : Optional.empty();
    }

    private Optional<Finding> readiness() {
        if (keys.isReadable(Map.of())) {
            return Optional.empty();
        }
        return keys.whyNotReady()
                .flatMap(reason -> critical("lagging", String.valueOf(reason.getMessage())))
                .or(() ->
                        found(WARNING, "lagging", "it is still loading or copying the keys", "wait, or read its log"));
    }

    private Optional<Finding> lag(NodeState state, List<Overdue> overdue) {
        Map<Origin, Long> stored = state.status().logs().stream()
                .collect(Collectors.toMap(LogStatus::origin, log -> log.stored().number()));
        List<String> writers = overdue.stream()
                .filter(each -> stored.getOrDefault(each.origin(), 0L) < each.upTo())
                .map(each -> each.origin().name())
                .distinct()
                .toList();
        return writers.isEmpty()
                ? Optional.empty()
                : found(
                        WARNING,
                        "lagging",
                        "it lacks records of " + ClusterFindings.names(writers) + " that are more than "
                                + OverdueRecords.MIN_AGE.toSeconds() + " s old",
                        "check the disk, the load and the network of this host");
    }

    private Optional<Finding> undecodable() {
        List<String> writers = keys.stalledOrigins().stream().map(Origin::name).toList();
        return writers.isEmpty()
                ? Optional.empty()
                : found(
                        CRITICAL,
                        "version",
                        "it cannot decode the writes of " + ClusterFindings.names(writers),
                        "upgrade it");
    }

    private Optional<Finding> undecodableEntries() {
        List<String> writers = keys.owned().undecodable().ofMembers().entrySet().stream()
                .map(each -> each.getKey() + " (" + String.join(", ", each.getValue()) + ")")
                .toList();
        return writers.isEmpty()
                ? Optional.empty()
                : found(
                        WARNING,
                        "version",
                        "it cannot decode entries of " + ClusterFindings.names(writers),
                        "upgrade it if the writer has a later release; otherwise register the service again,"
                                + " remove the consumer or job, or evict the writer");
    }

    /// A seed that has not answered can run an old release. A node that is alone keeps its version in any case.
    private Optional<Finding> silentSeeds(NodeState state) {
        List<String> seeds = keys.awaitedSeeds();
        ClusterVersion version = state.status().clusterVersion();
        boolean isHeldBack = !seeds.isEmpty()
                && state.status().members().size() > 1
                && version.isBefore(ClusterVersion.allowedBy(state.settings().software()));
        return isHeldBack
                ? found(
                        WARNING,
                        "version",
                        "it keeps the cluster version at " + version + ", because it has no answer from "
                                + ClusterFindings.names(seeds),
                        "start these seeds or remove them from --seeds, or give --first to one node of a new cluster")
                : Optional.empty();
    }

    private Optional<Finding> certificate(NodeSecurity credentials) {
        Instant now = Instant.now();
        return credentials
                .expiry()
                .filter(end -> credentials.expiresSoon(now))
                .flatMap(end -> found(
                        end.isBefore(now) ? CRITICAL : WARNING,
                        "certificate",
                        "its certificate or that of its authority " + (end.isBefore(now) ? "expired" : "expires")
                                + " at " + end,
                        "replace the files of --tls-cert, --tls-key or --tls-ca, without a restart"));
    }

    /// @param error the text that clients get, in which the solution follows the first semicolon
    private Optional<Finding> critical(String kind, String error) {
        String[] parts = error.split("; ", 2);
        return found(CRITICAL, kind, parts[0], parts.length > 1 ? parts[1] : "read its log");
    }

    private Optional<Finding> found(Severity severity, String kind, String message, String remedy) {
        return Optional.of(DiagnosisResults.finding(severity, kind, name, message, remedy));
    }
}
