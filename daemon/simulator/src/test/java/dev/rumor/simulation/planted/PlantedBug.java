package dev.rumor.simulation.planted;

import java.util.List;
import java.util.stream.Stream;

/// A bug that the tests add to the protocol or to the replicated map by changing one line.
///
/// @param seed the seed that the [BugSearch] tries first
/// @param file path below `dev/rumor`
/// @param original text that occurs exactly once in the file, inside a method
record PlantedBug(String description, long seed, String file, String original, String replacement, Clusters clusters) {

    PlantedBug(String description, long seed, String file, String original, String replacement) {
        this(description, seed, file, original, replacement, Clusters.ANY);
    }

    static List<PlantedBug> all() {
        return Stream.of(GENERAL, DetectorBugs.ALL, RouteBugs.ALL, ServiceBugs.ALL, RolloutBugs.ALL, LeaseBugs.ALL)
                .flatMap(List::stream)
                .toList();
    }

    private static final List<PlantedBug> GENERAL = List.of(
            // The author of these bugs had not read the checks of the swarm.
            new PlantedBug(
                    "a node gives up missing records before it has asked all members",
                    1,
                    "protocol/transfer/Fetcher.java",
                    "return unasked == 0;",
                    "return unasked <= 1;",
                    Clusters.scenario("only-the-last-member-has-a-record")),
            new PlantedBug(
                    "a node delivers the same records to readers more than once",
                    1,
                    "protocol/origins/Logs.java",
                    "log.deliveredUpTo(upTo.number());",
                    "log.deliveredUpTo(Math.min(log.delivered(), upTo.number()));"),
            new PlantedBug(
                    "a removed member returns to the member list",
                    13,
                    "protocol/members/Membership.java",
                    "if (removals.containsKey(member.origin()) || index < 0",
                    "if (index < 0"),
            new PlantedBug(
                    "receipts for a replaced directory go to the new directory of the same node",
                    1,
                    "protocol/links/Links.java",
                    "return link != null && link.isTo(origin) ? link : null;",
                    "return link;",
                    Clusters.scenario("writer-loses-its-disk")),
            new PlantedBug(
                    "a node reports damaged records as stored",
                    3,
                    "protocol/origins/OriginLog.java",
                    "return hasDamage ? damaged.getFirst().after() : written;",
                    "return written;"),
            new PlantedBug(
                    "the records of the remaining continuation are never delivered after a branch was moved",
                    1,
                    "protocol/origins/OriginLog.java",
                    "delivered = Math.min(delivered, after.number());",
                    "delivered = Math.max(delivered, after.number());",
                    Clusters.scenario("two-continuations")),
            new PlantedBug(
                    "an acknowledgement contains wrong record numbers if a run contains several requests",
                    2,
                    "protocol/writing/Publisher.java",
                    "next += count;",
                    "next++;"),
            new PlantedBug(
                    "a client gets the confirmation when the records before its own are stored",
                    1,
                    "protocol/writing/Publisher.java",
                    "next - 1, request.quorum()",
                    "next - count - 1, request.quorum()",
                    Clusters.scenario("consecutive-record-numbers")),
            new PlantedBug(
                    "half of the members count as a majority",
                    1,
                    "protocol/receipts/ReceiptCollector.java",
                    "int majority = members / 2 + 1;",
                    "int majority = (members + 1) / 2;"),
            new PlantedBug(
                    "a member that has just become active counts as if it had stored all committed records",
                    1,
                    "protocol/receipts/ReceiptTable.java",
                    "if (upTo >= log.commits().upTo()",
                    "if (upTo >= 0",
                    Clusters.scenario("members-join-during-writes")),
            new PlantedBug(
                    "a node trims records that only a majority has stored",
                    1,
                    "protocol/writing/Retention.java",
                    "trim(normal, removable(this::committed),",
                    "trim(normal, removable(log -> log.commits().majority()),",
                    Clusters.scenario("full-log-with-a-stopped-member")),
            new PlantedBug(
                    "a node removes old records only once",
                    1,
                    "protocol/writing/Retention.java",
                    "isTrimming = false;",
                    "isTrimming = event.bytes() > 0;",
                    Clusters.scenario("log-fills-several-times")),
            new PlantedBug(
                    "a node reports damaged records as trimmed, so that others give them up",
                    1,
                    "protocol/transfer/Sender.java",
                    "boolean isTrimmed = next.equals(cursor.log().begin());",
                    "boolean isTrimmed = next.number() > 0;",
                    Clusters.scenario("only-the-last-member-has-a-record")),
            new PlantedBug(
                    "a node does not answer requests for records that follow the end of its log",
                    1,
                    "protocol/transfer/Sender.java",
                    "missing.after().number() >= available(log).number()",
                    "missing.after().number() > available(log).number()",
                    Clusters.scenario("only-the-last-member-has-a-record")),
            // The author of these bugs had read the checks.
            new PlantedBug(
                    "a node does not move the records of a diverged log",
                    1,
                    "protocol/transfer/Branches.java",
                    "logs.move(branch);",
                    "logs.get(branch.target());",
                    Clusters.scenario("two-continuations")),
            new PlantedBug(
                    "a new directory gets one of only four tags",
                    3,
                    "protocol/origins/Directory.java",
                    "random.nextInt() & Origin.MAX_TAG",
                    "random.nextInt() & 3"),
            new PlantedBug(
                    "a node mistakes a second connection to a process for another process with the same name",
                    2,
                    "protocol/links/Links.java",
                    "known.hello().process() != link.hello().process()",
                    "known.hello().process() == link.hello().process()"),
            new PlantedBug(
                    "a node appends an early run that it has stored in the meantime",
                    1,
                    "protocol/origins/Logs.java",
                    "if (next.previous().equals(log.received())) {",
                    "if (next.previous().number() >= 0) {",
                    Clusters.scenario("large-records-on-a-slow-link")),
            new PlantedBug(
                    "no member collects the receipts for the records of an absent member",
                    1,
                    "protocol/routing/Mesh.java",
                    "|| links.to(origin) == null && collectsForAbsent()",
                    "|| false",
                    Clusters.scenario("writer-loses-its-disk")),
            new PlantedBug(
                    "a node never reports records as stored that follow lost ones",
                    1,
                    "protocol/origins/OriginLog.java",
                    "written = gap.after().equals(written) ? gap.upTo() : written;",
                    "written = gap.upTo().equals(written) ? gap.upTo() : written;",
                    Clusters.scenario("values-in-a-trimmed-log")),
            new PlantedBug(
                    "a node replaces damaged records in any order, and forgets those that are still missing",
                    1,
                    "protocol/origins/OriginLog.java",
                    "run.previous().equals(repairs.getOrDefault(gap.after(), gap.after()))",
                    "run.previous().number() >= gap.after().number()",
                    Clusters.scenario("two-damaged-runs")),
            new PlantedBug(
                    "a removed node continues to write under its old origin",
                    11,
                    "protocol/presence/Presence.java",
                    "if (removal != null && !isLeaving) {",
                    "if (removal != null && isLeaving) {"),
            new PlantedBug(
                    "a node acknowledges new records when it has repaired old ones",
                    1,
                    "protocol/writing/Publisher.java",
                    "|| event.upTo().number() < first",
                    "|| event.upTo().number() < 0",
                    Clusters.scenario("writes-during-a-repair")),
            new PlantedBug(
                    "a client gets its confirmation as soon as one member has stored the records",
                    1,
                    "protocol/receipts/QuorumWaits.java",
                    "stored.storedBy(size)",
                    "stored.storedBy(1)"),
            new PlantedBug(
                    "a member that stores records of a full log removes them before others have them",
                    1,
                    "protocol/writing/Retention.java",
                    "trim(normal, removable(this::committed),",
                    "trim(normal, removable(log -> logs.isFull() ? log.commits().majority() : committed(log)),",
                    Clusters.scenario("full-log-with-a-stopped-member")),
            new PlantedBug(
                    "a node considers all its records sent after it has sent a part of them",
                    1,
                    "protocol/transfer/Sender.java",
                    "cursor.advanced(upTo);",
                    "cursor.advanced(available(cursor.log()));",
                    Clusters.scenario("long-catch-up")),
            new PlantedBug(
                    "a member of the tree chooses a parent that has joined later",
                    1,
                    "protocol/routing/Uplinks.java",
                    "older = ranked.subList(0, rank);",
                    "older = ranked.stream().filter(each -> !each.name().equals(settings.name())).toList();",
                    Clusters.scenario("power-loss-in-a-tree")),
            new PlantedBug(
                    "an old entry of a member replaces a newer one",
                    1,
                    "protocol/cluster/Member.java",
                    "that.version > version ||",
                    "that.version < version ||"),

            // The replicated map.
            new PlantedBug(
                    "a deletion is forgotten together with its tombstone",
                    1,
                    "state/map/StateMap.java",
                    "certain.add(tombstone);",
                    "",
                    Clusters.scenario("deletion-in-a-trimmed-log")),
            new PlantedBug(
                    "the write that arrives last wins",
                    1,
                    "state/map/Conflicts.java",
                    "boolean isWinner = written.compareOrder(known) > 0;",
                    "boolean isWinner = true;",
                    Clusters.scenario("loser-arrives-last")),
            new PlantedBug(
                    "a node with a slow clock cannot replace newer values",
                    1,
                    "state/apply/LocalWrites.java",
                    "lastTimestamp = Math.min(StateRecord.MAX_TIMESTAMP, Math.max(last + 1, wall));",
                    "lastTimestamp = Math.min(StateRecord.MAX_TIMESTAMP, wall);",
                    Clusters.scenario("write-with-a-slow-clock")),
            new PlantedBug(
                    "a node deletes the keys that another member has not received yet",
                    1,
                    "state/map/StateMap.java",
                    "&& other.mayHaveForgotten(own.version())) {",
                    "&& true) {",
                    Clusters.scenario("copy-from-an-older-map")),
            new PlantedBug(
                    "a member does not send the values that are not in the log",
                    1,
                    "state/sync/MapSync.java",
                    "if (own.hash() == theirs.hash()) {",
                    "if (own.hash() == own.hash()) {",
                    Clusters.scenario("values-in-a-trimmed-log")),
            new PlantedBug(
                    "a copy of a map omits the deletions",
                    1,
                    "state/sync/MapSync.java",
                    "return deletions.request(0);",
                    "",
                    Clusters.scenario("deletion-in-a-trimmed-log")),
            new PlantedBug(
                    "a lost update is not reported",
                    1,
                    "state/entry/KeyEntry.java",
                    "return (isUndo || !writes().covers(other.version())) && !isExpired",
                    "return writes().covers(other.version()) && !isExpired",
                    Clusters.scenario("writes-on-both-sides")),
            new PlantedBug(
                    "a write names only the write that it replaces, and a conflict is reported only if two"
                            + " writes name the same one",
                    1,
                    "state/entry/KeyEntry.java",
                    "return (isUndo || !writes().covers(other.version())) && !isExpired",
                    "return writes().newest().stream().skip(1).findFirst()"
                            + ".equals(other.writes().newest().stream().skip(1).findFirst()) && !isExpired",
                    Clusters.scenario("three-concurrent-writers")),
            new PlantedBug(
                    "a node claims to have copied a map after the first part",
                    1,
                    "state/sync/MapSync.java",
                    "differing.addAll(answer.differing());",
                    "map.advance(progress);",
                    Clusters.scenario("values-in-a-trimmed-log")),
            new PlantedBug(
                    "a node accepts peers of an older release after the cluster version has risen",
                    1,
                    "protocol/members/VersionAgreement.java",
                    "if (!peer.clusterVersion().isBefore(current)) {",
                    "if (current != null) {",
                    Clusters.scenario("old-release-with-an-empty-disk")),
            new PlantedBug(
                    "a node does not announce on its open links that the cluster version has risen",
                    1,
                    "protocol/links/Links.java",
                    "if (!link.handshake().hasStated(versions.current())) {",
                    "if (!link.handshake().isHelloSent()) {",
                    Clusters.scenario("version-rises-on-open-links")));
}
