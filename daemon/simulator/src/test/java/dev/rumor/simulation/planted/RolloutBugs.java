package dev.rumor.simulation.planted;

import java.util.List;

/// The planted bugs whose seeds are those of `swarm --rollouts`.
final class RolloutBugs {

    static final List<PlantedBug> ALL = List.of(
            new PlantedBug(
                    "rollouts: a member that is too small trims records that only it has",
                    1,
                    "protocol/writing/Retention.java",
                    "&& isTooSmall;",
                    "&& false;",
                    """
                    hosts 2
                    keys
                    upgrades
                    install n1 0.4.0
                    install n2 0.4.0
                    small n2 380 760 ignored
                    retention 10000 50000 0s trim
                    [faults]
                    wait 15s
                    write n1 k1=v1
                    write n1 k2=v2,k3=v3,k4=v4,k5=v5,k6=v6,k7=v7
                    wait 15s
                    commit-delay n2 delay=100s
                    power-off n1
                    write n2 -k1
                    wait 100ms
                    broadcast n2 1 24000
                    wait 100ms
                    broadcast n2 1 24000
                    wait 100ms
                    broadcast n2 1 24000
                    wait 2s
                    kill n2
                    """),
            new PlantedBug(
                    "rollouts: members of later stages show the staged values",
                    1,
                    "state/rollout/Rollout.java",
                    "target.stage() <= stage",
                    "target.stage() <= stage + 1"),
            new PlantedBug(
                    "rollouts: a stage begins while members of the previous one are soaking",
                    1,
                    "state/rollout/RolloutTally.java",
                    "&& hosts(HostPhase.SOAKING).isEmpty()",
                    "&& !hosts(HostPhase.HEALTHY).isEmpty()"),
            new PlantedBug(
                    "rollouts: a rollout tolerates one silent member too many",
                    5,
                    "state/rollout/RolloutTally.java",
                    "> rollout.tolerated()",
                    "> rollout.tolerated() + 1"),
            new PlantedBug(
                    "rollouts: a gate without a result counts as passing",
                    3,
                    "state/rollout/RolloutGates.java",
                    "== Verdict.PASSING || isDispensable(gate)",
                    "!= Verdict.FAILING"),
            new PlantedBug(
                    "rollouts: a member that is cut off counts as healthy",
                    7,
                    "state/rollout/RolloutSoak.java",
                    ">= neededNow()",
                    ">= 0"),
            new PlantedBug(
                    "rollouts: a member returns to the staged values after a restart",
                    2,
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
                    89,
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
                    1,
                    "state/rollout/RolloutEngine.java",
                    "index.running().forEach(each -> participant.checkGates(each, origin));",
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
                    "!rollout.whySuperseded().isEmpty() && !rollout.isCompleting()"),
            new PlantedBug(
                    "rollouts: a member that uses no key takes part",
                    1,
                    "state/rollout/RolloutUsers.java",
                    "|| candidate.strongest == Use.UNKNOWN;",
                    "|| !candidate.strongest.isUser();"),
            new PlantedBug(
                    "rollouts: the checks of an unknown member count without a read",
                    10,
                    "state/rollout/RolloutGates.java",
                    "target.role().isRequired() || !received.isEmpty()",
                    "true"),
            new PlantedBug(
                    "rollouts: the worst user is the canary",
                    3,
                    "state/rollout/RolloutStages.java",
                    "Stream.of(unselected(failed), canaries(), rest)",
                    "Stream.of(unselected(failed), rest.reversed())"),
            new PlantedBug(
                    "rollouts: a group gets more members before another has a canary",
                    34,
                    "state/rollout/RolloutStages.java",
                    "if (!indexes.isEmpty()",
                    "if (false"),
            new PlantedBug(
                    "rollouts: a retry goes to another member",
                    3,
                    "state/rollout/EarlierFailures.java",
                    "withSomeValues.contains(member)",
                    "false"),
            new PlantedBug(
                    "rollouts: a deployment ignores the check that an earlier attempt has broken",
                    1,
                    "state/rollout/RolloutUsers.java",
                    "failures.gates(name),",
                    "List.of(),"),
            new PlantedBug(
                    "rollouts: a fix fails because its program is down",
                    1,
                    "state/rollout/RolloutGates.java",
                    "failing.add(gate.name());",
                    "holding.add(gate.name());"),
            new PlantedBug(
                    "rollouts: a key counts as tested without a read",
                    1,
                    "state/rollout/RolloutGates.java",
                    "hasCheck && received.get(k)",
                    "hasCheck"),
            new PlantedBug(
                    "rollouts: a deployment does not wait for its approval",
                    7,
                    "state/rollout/RolloutWriter.java",
                    "&& !rollout.lacksApproval()",
                    ""),
            new PlantedBug(
                    "rollouts: a deployment ignores its deadline",
                    15,
                    "state/rollout/RolloutWriter.java",
                    "if (isOverdue && ",
                    "if (false && "),
            new PlantedBug(
                    "rollouts: a member that has left is awaited",
                    3,
                    "state/rollout/RolloutTally.java",
                    "hasDeparted.test(origin)",
                    "false"),
            new PlantedBug(
                    "rollouts: a clean restart fails a rollout",
                    2,
                    "state/rollout/RolloutNotes.java",
                    "SOAKING && !isComplete",
                    "SOAKING"),
            new PlantedBug(
                    "rollouts: a rollout writes unchanged values",
                    14,
                    "state/rollout/RolloutTally.java",
                    "definition.changedItems()",
                    "definition.items()"),
            new PlantedBug(
                    "rollouts: a link that is replaced after a restart counts as lost contact",
                    510,
                    "state/rollout/RolloutSoak.java",
                    "nanos >= linksSettleNanos &&",
                    "",
                    """
                    hosts 2
                    deployments
                    """));

    private RolloutBugs() {}
}
