package dev.rumor.simulation.planted;

import java.util.List;

/// The planted bugs whose seeds are those of `swarm --rollouts`.
final class RolloutBugs {

    static final List<PlantedBug> ALL = List.of(
            new PlantedBug(
                    "rollouts: a member that is too small trims records that only it has",
                    24956,
                    "protocol/Retention.java",
                    "&& isTooSmall;",
                    "&& false;"),
            new PlantedBug(
                    "rollouts: members of later stages show the staged values",
                    1,
                    "state/rollout/Rollout.java",
                    "targets.get(k).stage() <= stage;",
                    "targets.get(k).stage() <= stage + 1;"),
            new PlantedBug(
                    "rollouts: a stage begins while members of the previous one are soaking",
                    1,
                    "state/rollout/RolloutTally.java",
                    "&& hosts(HostPhase.SOAKING).isEmpty() && !isTooSilent()",
                    "&& !hosts(HostPhase.HEALTHY).isEmpty() && !isTooSilent()"),
            new PlantedBug(
                    "rollouts: a rollout tolerates one silent member too many",
                    1,
                    "state/rollout/RolloutTally.java",
                    "> rollout.tolerated()",
                    "> rollout.tolerated() + 1"),
            new PlantedBug(
                    "rollouts: a gate without a result counts as passing",
                    10,
                    "state/rollout/RolloutParticipant.java",
                    "arePassing &= gate",
                    "arePassing |= gate"),
            new PlantedBug(
                    "rollouts: a member that is cut off counts as healthy",
                    1,
                    "state/rollout/RolloutSoak.java",
                    ">= neededPeers",
                    ">= 0"),
            new PlantedBug(
                    "rollouts: a member returns to the staged values after a restart",
                    12,
                    "state/rollout/RolloutNotes.java",
                    "notes.putAll(RolloutNote.decode(saved.rollouts()));",
                    "RolloutNote.decode(saved.rollouts());"),
            new PlantedBug(
                    "rollouts: a member trusts its saved notes after a crash",
                    1801,
                    "state/rollout/RolloutNotes.java",
                    "afterRestart(note, saved.areFinal())",
                    "afterRestart(note, true)"),
            new PlantedBug(
                    "rollouts: a member shows the staged values before it has saved a note",
                    6,
                    "state/rollout/RolloutParticipant.java",
                    "reservation == RolloutNotes.Reservation.DURABLE",
                    "true"),
            new PlantedBug(
                    "rollouts: a watcher keeps staged values at a member that lacks them",
                    28,
                    "state/map/StagedValues.java",
                    "marksIn(cursor).equals(marks)",
                    "marksIn(cursor).containsAll(marks)"),
            new PlantedBug(
                    "rollouts: a watcher keeps stable values at a selected member",
                    3,
                    "state/map/StagedValues.java",
                    "marksIn(cursor).equals(marks)",
                    "marks.containsAll(marksIn(cursor))"),
            new PlantedBug(
                    "rollouts: a member ignores a failed gate until its next alarm",
                    12,
                    "state/rollout/RolloutEngine.java",
                    "index.running().forEach(participant::checkGates);",
                    ""),
            new PlantedBug(
                    "rollouts: the final write of a rollout wins against an abort",
                    163,
                    "state/rollout/RolloutEnd.java",
                    "compareTo(COMPLETED) < 0",
                    "compareTo(COMPLETED) < 0 && this != ABORTED"),
            new PlantedBug(
                    "rollouts: the final write of a rollout wins against an earlier plain write",
                    251,
                    "state/entry/Rank.java",
                    "new Rank(written, 0, \"\") : stated",
                    "new Rank(written, 0, \"\") : new Rank(written, stated.step, stated.rollout)"),
            new PlantedBug(
                    "rollouts: a member keeps the staged values after the end",
                    1,
                    "state/rollout/RolloutParticipant.java",
                    "!rollout.isRunning() && !rollout.isCompleting()",
                    "!rollout.whySuperseded().isEmpty() && !rollout.isCompleting()"));

    private RolloutBugs() {}
}
