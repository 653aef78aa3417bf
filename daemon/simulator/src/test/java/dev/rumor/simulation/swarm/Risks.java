package dev.rumor.simulation.swarm;

import dev.rumor.simulation.script.Script;
import dev.rumor.simulation.script.Verb;
import java.util.stream.Stream;

/// The kinds of faults that the checks must expect in a run.
///
/// @param missesRecords whether records can disappear before a reader has read them
record Risks(boolean copiesDisks, boolean removesMembers, boolean missesRecords) {

    static Risks of(Scenario scenario) {
        return new Risks(scenario.canCopyDisks(), scenario.removesMembers(), scenario.canMissRecords());
    }

    static Risks of(Script script) {
        boolean copies = script.has(Verb.CLONE) || script.all(Verb.RESTORE).anyMatch(each -> !each.has("detected"));
        boolean removes = Stream.of(Verb.FORGET_AFTER, Verb.TRANSIENT, Verb.EPHEMERAL, Verb.LEAVE, Verb.EVICT)
                .anyMatch(script::has);
        boolean loses = Stream.of(Verb.RETENTION, Verb.LOSE_DISK, Verb.RESTORE).anyMatch(script::has)
                || script.all(Verb.CORRUPT).anyMatch(each -> each.has("even-last-copy"));
        return new Risks(copies, removes, copies || removes || loses);
    }
}
