package dev.rumor.client.cli;

import dev.rumor.client.Member;
import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Timestamps;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Prints the text of `rumor members NAME`.
@NullMarked
final class DiagnosisPrinter {

    private DiagnosisPrinter() {}

    static void print(MemberDiagnosis diagnosis, Optional<String> key, Output out) {
        summary(diagnosis, key).print(out);
        if (!diagnosis.observers().isEmpty()) {
            Table table = new Table().row("OBSERVER", "CONTACT", "LAST HEARD", "ROUND TRIP");
            for (MemberDiagnosis.Observer each : diagnosis.observers()) {
                table.row(
                        each.name(),
                        each.state(),
                        each.lastHeard().map(Timestamps::format).orElse("never"),
                        each.roundTrip().map(Quantity::format).orElse("unknown"));
            }
            printSection(table, out);
        }
        if (!diagnosis.changes().isEmpty()) {
            Table table = new Table().row("TIME", "CHANGE");
            diagnosis.changes().forEach(each -> table.row(Timestamps.format(each.time()), each.kind()));
            printSection(table, out);
        }
        if (!diagnosis.brokenLinks().isEmpty()) {
            Table table = new Table().row("BROKEN LINKS IN THE CLUSTER");
            diagnosis.brokenLinks().forEach(each -> table.row(each.one() + " and " + each.other()));
            printSection(table, out);
        }
        if (!diagnosis.flappingMembers().isEmpty()) {
            Table table = new Table().row("FLAPPING MEMBERS IN THE CLUSTER");
            diagnosis.flappingMembers().forEach(table::row);
            printSection(table, out);
        }
    }

    private static Table summary(MemberDiagnosis diagnosis, Optional<String> key) {
        Member member = diagnosis.member();
        Table table = new Table()
                .row("name", member.name())
                .row("state", member.state() + (member.ephemeral() ? ", ephemeral" : ""))
                .row("reachability", member.reachability() + (diagnosis.suspected() ? ", suspected" : ""))
                .row("addresses", String.join(",", member.addresses()))
                .row("version", member.version())
                .row("recent absences", diagnosis.recentAbsences() + (diagnosis.flapping() ? ", flapping" : ""));
        key.ifPresent(text -> table.row("key", text + (member.ephemeral() ? " (changes at each start)" : "")));
        if (!diagnosis.heldAbsent().isZero()) {
            table.row("remains absent for", Quantity.format(diagnosis.heldAbsent()));
        }
        if (diagnosis.observers().isEmpty()) {
            table.row("observers", "none (needs another reachable member)");
        }
        return table;
    }

    private static void printSection(Table table, Output out) {
        out.println("");
        table.print(out);
    }
}
