package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.CatalogMember;
import dev.rumor.client.Member;
import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.MemberFault;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Versions;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.json.DiagnosisJson;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.Timestamps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

public final class MembersCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "List the members of the cluster, as seen by one node.",
        "",
        "STATE is joining (the member does not have all records yet) or active. REACHABILITY is self (the node that "
                + "answers), connected (to this node), indirect (connected to other members) or absent (not reachable "
                + "by any member). CLUSTER VERSION is marked as held for each member that keeps it from "
                + "rising, because the member runs an older release than another one or has --max-cluster-version.",
        "",
        "With --json, prints an array of objects with the keys name, state, reachability, ephemeral, joined, "
                + "addresses, version, cluster_version and holds_back, and tags if the member has any. A member with "
                + "a disk fault, or one that is too small, also has the key fault; the table shows it under STATE.",
        "",
        "With NAME, explains why that member is present or absent: which members last heard it and when, the "
                + "round-trip times, its recent changes, and the pairs of members that cannot connect. With security, "
                + "it also prints the key for 'rumor tail --origin'. With --json, prints one object.",
        "",
        "With --follow, the list is followed by a line for each change: joined, active, absent, back or left. The "
                + "command asks the node each second, and waits for it after a lost connection. With --json, each "
                + "line is an object with the keys event (member for the initial list), time, name, state, "
                + "reachability, ephemeral, joined, addresses and version.",
        ""
    };

    private boolean json;
    private boolean follows;
    private Optional<String> memberName = Optional.empty();

    public MembersCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("members", this, DESCRIPTION)
                .parameter(
                        positional(0, "NAME", false, "Explain the state of this member."),
                        text -> memberName = Optional.ofNullable(text))
                .flag("--follow", "Print the members, and then each change.", value -> follows = value)
                .flag("--json", "Print JSON.", value -> json = value);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (follows && memberName.isPresent()) {
            throw usageError("NAME and --follow cannot be combined");
        } else if (follows) {
            new MemberFollower(json ? members() : printList(), node, json, stdio).run();
        } else {
            memberName.ifPresentOrElse(this::printDiagnosis, this::printList);
        }
        stdio.out().flush();
        return ExitCode.DONE.number();
    }

    private void printDiagnosis(String name) {
        MemberDiagnosis diagnosis;
        Optional<String> key;
        try (RumorClient client = node.connect()) {
            diagnosis = client.diagnose(name);
            key = client.memberKey(name);
        }
        if (json) {
            stdio.out().println(DiagnosisJson.format(diagnosis, key));
        } else {
            DiagnosisPrinter.print(diagnosis, key, stdio.out());
        }
    }

    private List<Member> members() {
        try (RumorClient client = node.connect()) {
            return client.members();
        }
    }

    /// Returns the printed members.
    private List<Member> printList() {
        List<Member> members;
        Versions versions;
        List<CatalogMember> catalog;
        List<MemberFault> faults;
        try (RumorClient client = node.connect()) {
            members = client.members();
            versions = client.versions();
            catalog = catalog(client);
            faults = client.status().faults();
        }
        if (json) {
            stdio.out().println(JsonFormat.members(members, versions, catalog, faults));
        } else {
            table(members, versions, catalog, faults).print(stdio.out());
        }
        return members;
    }

    /// The list of members must also work on a node that has no catalogue.
    private List<CatalogMember> catalog(RumorClient client) {
        try {
            return client.status().health().synchronised() ? client.catalogMembers() : List.of();
        } catch (RumorException e) {
            stdio.printError("the tags of the members are unknown: " + e.getMessage());
            return List.of();
        }
    }

    private static Table table(
            List<Member> members, Versions versions, List<CatalogMember> catalog, List<MemberFault> faults) {
        Map<String, String> notes = new HashMap<>();
        faults.forEach(each -> notes.put(each.member(), ", " + each.description()));
        Map<String, String> tags = new HashMap<>();
        for (CatalogMember each : catalog) {
            each.tags().forEach((name, value) -> tags.merge(each.name(), name + "=" + value, (a, b) -> a + "," + b));
        }
        String tagsTitle = tags.isEmpty() ? "" : "TAGS";
        Table table = new Table()
                .row("NAME", "STATE", "REACHABILITY", "JOINED", "VERSION", "ADDRESSES", "CLUSTER VERSION", tagsTitle);
        for (Member each : members) {
            table.row(
                    each.name(),
                    each.state() + (each.ephemeral() ? ", ephemeral" : "") + notes.getOrDefault(each.name(), ""),
                    each.reachability(),
                    Timestamps.format(each.joined()),
                    each.version(),
                    String.join(",", each.addresses()),
                    versions.cluster() + (versions.heldBackBy().contains(each.name()) ? ", held" : ""),
                    tags.getOrDefault(each.name(), ""));
        }
        return table;
    }
}
