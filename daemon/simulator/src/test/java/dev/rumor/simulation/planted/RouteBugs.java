package dev.rumor.simulation.planted;

import java.util.List;

/// Bugs in trees, zones, detours and checkpoints.
final class RouteBugs {

    static final List<PlantedBug> ALL = List.of(
            new PlantedBug(
                    "routes: a member of a mesh does not subscribe to the records of a member without a link",
                    1,
                    "protocol/routing/Upstreams.java",
                    "upstreams.put(origin, link);",
                    "upstreams.remove(origin);",
                    Clusters.scenario("broken-link")),
            new PlantedBug(
                    "routes: each member of a zone receives its own copy from other zones",
                    1,
                    "protocol/routing/Paths.java",
                    "if (direct != null && !isInOtherZone(source)) {",
                    "if (direct != null) {",
                    Clusters.scenario("two-zones")),
            new PlantedBug(
                    "routes: the members between two others do not relay their receipts",
                    1,
                    "protocol/routing/Relay.java",
                    "forward(message.afterHop());",
                    "message.afterHop();",
                    Clusters.scenario("broken-link")),
            new PlantedBug(
                    "routes: a member of a tree without a link to an older member takes no detour",
                    1,
                    "protocol/routing/Uplinks.java",
                    "detour = isOrphan || hasDetourChild ? towardsRoot() : null;",
                    "detour = null;",
                    Clusters.scenario("youngest-member-is-the-hub")),
            new PlantedBug(
                    "routes: the parent of a detour keeps its own parent",
                    1,
                    "protocol/routing/Uplinks.java",
                    "detour = isOrphan || hasDetourChild ? towardsRoot() : null;",
                    "detour = isOrphan ? towardsRoot() : null;",
                    Clusters.scenario("tree-in-a-chain")),
            new PlantedBug(
                    "routes: the root ignores the exceptions of a checkpoint",
                    1,
                    "protocol/receipts/CheckpointTable.java",
                    "list == null || statement.exceptions.contains(log.origin())",
                    "list == null",
                    Clusters.scenario("slow-disk-in-a-tree")),
            new PlantedBug(
                    "routes: a confirmation counts for later checkpoints",
                    1,
                    "protocol/receipts/CheckpointTable.java",
                    "step.id <= statement.id ?",
                    "step.id <= lastId ?",
                    Clusters.scenario("status-during-a-checkpoint")),
            new PlantedBug(
                    "routes: a minority removes durable members",
                    1,
                    "protocol/presence/Presence.java",
                    "return 2 * liveness.unreachable().size() < membership.all().size();",
                    "return liveness.unreachable().size() < membership.all().size();",
                    Clusters.scenario("long-partition")));

    private RouteBugs() {}
}
