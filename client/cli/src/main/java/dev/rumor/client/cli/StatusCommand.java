package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.Health;
import dev.rumor.client.MemberFault;
import dev.rumor.client.Receipts;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.Versions;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ContinuedWait;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.HandlingPrinter;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.cli.common.WaitOptions;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.json.ConsumerJson;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.ShortList;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

public final class StatusCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Show the state of a node, or which members have stored a record.",
        "",
        "With the ID of a record, as printed by broadcast, shows how many active members have stored that record, and "
                + "which ones have not. Exits with code 1 if the node does not know this. If the record has "
                + "consumers, it also shows which of them have handled it.",
        "",
        "With --wait handled, it continues the wait of broadcast or set instead, with the same summary and exit "
                + "codes. With --json, it then prints the object of 'rumor broadcast --wait handled'.",
        "",
        "For each origin, the table shows the numbers of records as in their ids: the log begins after BEGIN, this "
                + "node has stored everything up to STORED, and all active members have stored everything up to "
                + "COMMITTED.",
        "",
        "With --json, prints an object with the keys name, cluster, origin, records, bytes, logs (an array of objects "
                + "with origin, begin, stored and committed), members, connected, limits, version, ephemeral, "
                + "keys (an object with count, max_count, bytes, max_bytes, memory, capacity, limited_by and problem), "
                + "synchronised, out_of_contact_ms (only while no member is connected), clock_offsets_ms and "
                + "absent_for_ms (objects by member), isolated (at least half of the members are absent), "
                + "awaited_seeds (only while the node waits for seeds that have not answered), "
                + "faults (only if members have any: objects with member, disk, too_small and behind_ms), "
                + "cluster_version and held_back_by (members that keep the cluster version from rising). With "
                + "ID, the keys are id, stored (number of active members that have stored the record), active (number "
                + "of active members) and missing (names of the others). If the record has consumers, "
                + "handling has the object of 'rumor broadcast --wait handled'. If the node cannot ask them, that "
                + "object has the reason in unknown.",
        ""
    };

    private static final int MAX_NAMED = 10;

    private RecordId record;
    private boolean json;
    private final WaitOptions waitOptions = new WaitOptions(WaitOptions.Handlers.CONSUMERS);

    public StatusCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("status", this, DESCRIPTION)
                .parameter(
                        positional(0, "ID", false, "Id of a record, for example web-1~0k3f9x/e3k9x0a1b2c4."),
                        RecordId::parse,
                        value -> record = value)
                .flag("--json", "Print JSON.", value -> json = value);
        return waitOptions.addHandledTo(command);
    }

    @Override
    public Integer call() {
        waitOptions.checkHandled(spec);
        Optional<Duration> within = waitOptions.handledWithin();
        if (within.isPresent() && record == null) {
            throw usageError("--wait needs the ID of a record");
        }
        within.ifPresent(node::endWithin);
        try (var daemon = new ReconnectingClient(node::connect, stdio::printError)) {
            RumorClient client = daemon.current();
            if (within.isPresent()) {
                List<ConsumerResult> results = ContinuedWait.run(
                        daemon,
                        within.get(),
                        Duration.ZERO,
                        (each, time) -> each.awaitHandling(record, time).consumers());
                return HandlingPrinter.report(new Contents.OfHandling(record, results).result(), json, stdio)
                        .number();
            } else if (record != null) {
                printRecord(client);
            } else {
                printStatus(client);
            }
        }
        stdio.out().flush();
        return ExitCode.DONE.number();
    }

    private void printRecord(RumorClient client) {
        Receipts receipts = client.receipts(record);
        Optional<Handling> handling = Optional.empty();
        Optional<String> unknown = Optional.empty();
        try {
            handling = handling(client);
        } catch (RumorException e) {
            unknown = Optional.of(e.getMessage());
        }
        if (json) {
            JsonObject object = JsonFormat.receipts(record, receipts);
            handling.ifPresent(each -> object.put("handling", ConsumerJson.handling(each)));
            unknown.ifPresent(reason -> object.put(
                    "handling", new JsonObject().put("handled", false).put("unknown", reason)));
            stdio.out().println(object);
        } else {
            printText(receipts);
            handling.ifPresent(each -> HandlingPrinter.print(each.consumers(), stdio.out()));
            stdio.out().flush();
            unknown.ifPresent(reason -> stdio.printError("the results of consumers are unknown: " + reason));
        }
        if (handling.filter(Handling::isHandled).isPresent()) {
            nameAbsentHosts(client);
        }
    }

    /// Only its own host remembers the failure of a consumer that has ended.
    private void nameAbsentHosts(RumorClient client) {
        stdio.out().flush();
        List<String> absent =
                client.status().health().absentFor().keySet().stream().sorted().toList();
        if (!absent.isEmpty()) {
            stdio.printError(
                    "a consumer may have failed and ended on an absent host: " + ShortList.first(MAX_NAMED, absent));
        }
    }

    /// Empty if the record has no consumers.
    private Optional<Handling> handling(RumorClient client) {
        return Optional.of(client.handling(record))
                .filter(each -> !each.consumers().isEmpty());
    }

    private void printText(Receipts receipts) {
        Table table = new Table()
                .row("record", record.toString())
                .row("stored by", receipts.stored() + " of " + receipts.active() + " active members");
        if (!receipts.missing().isEmpty()) {
            table.row("missing at", missing(receipts));
        }
        table.print(stdio.out());
    }

    private static String missing(Receipts receipts) {
        return ShortList.of(receipts.missing(), receipts.active() - receipts.stored());
    }

    private void printStatus(RumorClient client) {
        Status status = client.status();
        Versions versions = client.versions();
        if (json) {
            stdio.out().println(JsonFormat.status(status, versions));
        } else {
            printText(status, versions);
        }
    }

    private void printText(Status status, Versions versions) {
        Health health = status.health();
        List<MemberFault> faults = status.faults();
        Status.Limits limits = status.limits();
        Table table = new Table()
                .row("name", status.name())
                .row("cluster", status.cluster())
                .row("origin", status.origin().isEmpty() ? "none yet, the node is starting" : status.origin())
                .row("version", status.version() + (status.ephemeral() ? ", ephemeral" : ""))
                .row("upgrade", describe(versions))
                .row(
                        "members",
                        Quantity.number(status.members()) + ", " + Quantity.number(status.connected()) + " connected")
                .row("records", Quantity.number(status.records()) + ", " + Quantity.bytes(status.bytes()))
                .row(
                        "limits",
                        "payload " + Quantity.bytes(limits.maxPayload()) + ", log "
                                + Quantity.bytes(limits.retainBytes()) + " (" + Quantity.bytes(limits.retainHard())
                                + " while members lack records)");
        if (!health.synchronised() && !status.awaitedSeeds().isEmpty()) {
            table.row("seeds", "no answer from " + String.join(", ", status.awaitedSeeds()));
        }

        addContact(table, health);
        if (health.isIsolated(status.members())) {
            table.row("isolated", "at least half of the members are absent: services keep their last instances");
        }
        addKeys(table, health.keys());
        faults.stream()
                .sorted(Comparator.comparing(each -> !each.member().equals(status.name())))
                .limit(MAX_NAMED)
                .forEach(each -> table.row("fault", each.member() + ": " + each.description()));
        if (faults.size() > MAX_NAMED) {
            table.row("fault", Quantity.number(faults.size() - MAX_NAMED) + " more members, see 'rumor members'");
        }
        table.print(stdio.out());
        if (!status.logs().isEmpty()) {
            stdio.out().println("");
            logs(status).print(stdio.out());
        }
    }

    private static void addContact(Table table, Health health) {
        if (!health.synchronised()) {
            table.row("contact", "not synchronised: the node has never had the keys of its cluster");
        } else if (health.outOfContact().isPresent()) {
            table.row("contact", "none for " + seconds(health.outOfContact().get()) + ": the keys can be outdated");
        }
        List<String> clocks = health.clockOffsets().entrySet().stream()
                .filter(each -> each.getValue().abs().toSeconds() > 0)
                .map(each -> each.getKey() + " is " + seconds(each.getValue().abs())
                        + (each.getValue().isNegative() ? " behind" : " ahead"))
                .toList();
        if (!clocks.isEmpty()) {
            table.row("clocks", ShortList.first(MAX_NAMED, clocks));
        }
    }

    private static String seconds(Duration time) {
        return Quantity.number(Math.round(time.toMillis() / 1e3)) + " s";
    }

    private static void addKeys(Table table, Health.Keys keys) {
        table.row(
                "keys",
                Quantity.number(keys.count()) + " of " + Quantity.number(keys.maxCount()) + ", "
                        + Quantity.bytes(keys.bytes()) + " of " + Quantity.bytes(keys.maxBytes()));
        table.row(
                "memory",
                Quantity.bytes(keys.memory()) + " of " + Quantity.bytes(keys.capacity()) + " for keys, limited by "
                        + keys.limitedBy());
        if (!keys.problem().isEmpty()) {
            table.row("problem", keys.problem());
        }
    }

    private static String describe(Versions versions) {
        List<String> names = versions.heldBackBy();
        List<String> first = names.subList(0, Math.min(MAX_NAMED, names.size()));
        return "cluster version " + versions.cluster()
                + (names.isEmpty() ? "" : ", held back by " + ShortList.of(first, names.size()));
    }

    private static Table logs(Status status) {
        Table table = new Table().row("ORIGIN", "BEGIN", "STORED", "COMMITTED");
        for (Status.Log each : status.logs()) {
            table.row(
                    each.origin(),
                    RecordId.format(each.begin()),
                    RecordId.format(each.stored()),
                    RecordId.format(each.committed()));
        }
        return table;
    }
}
