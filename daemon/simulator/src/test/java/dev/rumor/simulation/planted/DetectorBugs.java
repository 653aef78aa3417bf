package dev.rumor.simulation.planted;

import java.util.List;

/// Bugs in the failure detector, for each of its properties.
final class DetectorBugs {

    static final List<PlantedBug> ALL = List.of(
            new PlantedBug(
                    "detector: a node does not try its other links to an unreachable member",
                    1,
                    "protocol/liveness/Probes.java",
                    "watches.bridge(peer);",
                    "probes.put(peer, probe);",
                    Clusters.scenario("hub-of-ten")),
            new PlantedBug(
                    "detector: a node suspects a member when its own link fails",
                    1,
                    "protocol/liveness/FailureDetector.java",
                    "failures.lost(watch);",
                    "suspect(watch.member);",
                    Clusters.scenario("broken-link")),
            new PlantedBug(
                    "detector: a node never suspects a member that it has never reached",
                    1,
                    "protocol/liveness/FailureDetector.java",
                    "verdicts.suspect(member.origin(), Cause.NEVER_REACHED, nanos);",
                    "graph.isReachable(member.origin());",
                    Clusters.scenario("restart-beside-a-dead-host")),
            new PlantedBug(
                    "detector: a node repeats its report without a change",
                    1,
                    "protocol/liveness/FailureDetector.java",
                    "if (hasOutdatedRoundTrip(watch)) {",
                    "if (watch.isUp()) {"),
            new PlantedBug(
                    "detector: a member of a tree floods its watches with reports",
                    2,
                    "protocol/liveness/ReportSender.java",
                    "scheduleOffer(changes, batchNanos);",
                    "scheduleOffer(changes, 0); watches.peers().forEach(peer -> send(peer, Graph.reportsOf(news)));",
                    Clusters.scenario("power-loss-in-a-tree")),
            new PlantedBug(
                    "members: a node sends its entries instead of offering them",
                    1,
                    "protocol/transfer/EntryExchange.java",
                    """
                    if (!entries.isEmpty()) {
                                context.send(
                                        receivers,""",
                    "send(receivers, entries); if (false) { context.send(receivers,",
                    Clusters.scenario("all-restart")),
            new PlantedBug(
                    "detector: a node sends too many heartbeats",
                    4,
                    "protocol/liveness/Timing.java",
                    "return timeout / 6;",
                    "return timeout / 200;"));

    private DetectorBugs() {}
}
