package dev.rumor.simulation.planted;

import java.util.List;

/// The planted bugs whose seeds are those of `swarm --rollouts`.
final class RolloutBugs {

    static final List<PlantedBug> ALL = List.of(
            new PlantedBug(
                    "members of later stages show the staged values",
                    1,
                    "state/Rollout.java",
                    "targets.get(k).stage() <= stage;",
                    "targets.get(k).stage() <= stage + 1;"),
            new PlantedBug(
                    "a stage begins while members of the previous one are soaking",
                    1,
                    "state/RolloutTally.java",
                    "&& hosts(HostPhase.SOAKING).isEmpty() && !isTooSilent()",
                    "&& !hosts(HostPhase.HEALTHY).isEmpty() && !isTooSilent()"),
            new PlantedBug(
                    "a rollout tolerates one silent member too many",
                    1,
                    "state/RolloutTally.java",
                    "> rollout.tolerated()",
                    "> rollout.tolerated() + 1"),
            new PlantedBug(
                    "a gate without a result counts as passing",
                    1,
                    "state/RolloutParticipant.java",
                    "arePassing &= gate",
                    "arePassing |= gate"),
            new PlantedBug(
                    "a member that is cut off counts as healthy",
                    1,
                    "state/RolloutSoak.java",
                    ">= neededPeers",
                    ">= 0"),
            new PlantedBug(
                    "a member returns to the staged values after a restart",
                    1,
                    "state/RolloutParticipant.java",
                    "notes.putAll(RolloutNote.decode(saved));",
                    "RolloutNote.decode(saved);"),
            new PlantedBug(
                    "a member ignores a failed gate until its next alarm",
                    1,
                    "state/RolloutEngine.java",
                    "index.running().forEach(participant::checkGates);",
                    ""),
            new PlantedBug(
                    "the final write of a rollout wins against an abort",
                    1,
                    "state/RolloutEnd.java",
                    "compareTo(COMPLETED) < 0",
                    "compareTo(COMPLETED) < 0 && this != ABORTED"),
            new PlantedBug(
                    "the final write of a rollout wins against an earlier plain write",
                    1,
                    "state/Rank.java",
                    "new Rank(written, 0, \"\") : stated",
                    "new Rank(written, 0, \"\") : new Rank(written, stated.step, stated.rollout)"),
            new PlantedBug(
                    "a member keeps the staged values after the end",
                    1,
                    "state/RolloutParticipant.java",
                    "!rollout.isRunning() && !rollout.isCompleting()",
                    "!rollout.whySuperseded().isEmpty() && !rollout.isCompleting()"));

    private RolloutBugs() {}
}
