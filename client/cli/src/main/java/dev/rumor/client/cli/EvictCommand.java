package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.Health;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

public final class EvictCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Remove a member that will not return.",
        "",
        "The other members no longer keep records for this member. If it is still running or starts again, it joins "
                + "as a new member, and the others receive the records that only it has. To remove a running "
                + "member, use 'rumor leave'. To keep a host out, revoke its certificate with "
                + "'rumor access revoke', or replace the secret before you evict it.",
        "",
        "Asks for confirmation on a terminal. Without a terminal, --yes is required. The node refuses (exit "
                + "code 1) if it cannot reach a majority of the members, because then it may itself be "
                + "disconnected. This does not apply to a member that has announced its stop.",
        "",
        "With security, use an admin token from the access file. Exit code 4 means that too few members have confirmed "
                + "the eviction: with the local token or a certificate, repeat the command on a majority of the other "
                + "members.",
        "",
        "With --json, prints an object for each member with the key evicted (the name), and needs_majority if you must "
                + "repeat it.",
        ""
    };

    private static final String NEEDS_MAJORITY =
            " is not yet evicted on all members: repeat this command on a majority of the other members,"
                    + " or use --token-file with an admin token that is in all access files";

    private static final String JOINS_AGAIN =
            "an evicted member will join again if its daemon still runs or restarts; see 'rumor evict --help'";

    private String name;
    private Duration absentFor;
    private boolean force;
    private boolean yes;
    private boolean json;
    private boolean hasEvicted;
    private boolean needsMajority;

    public EvictCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("evict", this, DESCRIPTION)
                .parameter(positional(0, "NAME", false, "Name of the member."), value -> name = value)
                .option(
                        named(
                                "--absent-for",
                                "DURATION",
                                "Instead of NAME: evict all members that the node has known to be absent"
                                        + " for this time, for example 1h."),
                        EvictCommand::parseDuration,
                        value -> absentFor = value)
                .flag("--force", "Evict the member even if the node cannot reach a majority.", value -> force = value)
                .flag("--yes", "Do not ask for confirmation.", value -> yes = value)
                .flag("--json", "Print JSON.", value -> json = value);
    }

    @Override
    public Integer call() throws IOException {
        if ((name == null) == (absentFor == null)) {
            throw usageError(name == null ? "evict needs NAME" : "evict takes either NAME or --absent-for");
        }
        if (!yes && !stdio.isInteractive()) {
            throw usageError("not a terminal; use --yes to confirm");
        }
        try (RumorClient client = node.connect()) {
            List<String> names = name == null ? absentMembers(client) : List.of(name);
            String all = String.join(", ", names);
            if (names.isEmpty()) {
                stdio.printError("no member has been absent for " + Quantity.format(absentFor));
            } else if (!yes && !stdio.confirm("Evict " + (name == null ? all : description(client)) + "?")) {
                stdio.printError("cancelled: " + all + (names.size() == 1 ? " was" : " were") + " not evicted");
                return ExitCode.FAILED.number();
            }
            if (name == null) {
                // A member can return while the command waits for the confirmation.
                List<String> current = yes ? names : absentMembers(client);
                return finish(evictAll(
                        client, names.stream().filter(current::contains).toList()));
            }
            evict(client, name);
            return finish(ExitCode.DONE);
        }
    }

    private int finish(ExitCode code) {
        if (hasEvicted && !json) {
            stdio.printError(JOINS_AGAIN);
        }
        return (code == ExitCode.DONE && needsMajority ? ExitCode.TIMED_OUT : code).number();
    }

    /// The removal of a stopped member can restore the majority that the removal of a crashed one needs.
    private ExitCode evictAll(RumorClient client, List<String> names) {
        Map<String, String> refused = new LinkedHashMap<>();
        for (String member : names) {
            try {
                evict(client, member);
            } catch (RumorException failure) {
                if (failure.code() == ErrorCode.UNREACHABLE || failure.code() == ErrorCode.OUTCOME_UNKNOWN) {
                    throw failure;
                }
                refused.put(member, member + " was not evicted: " + failure.getMessage());
            }
        }
        if (!refused.isEmpty() && refused.size() < names.size()) {
            return evictAll(client, List.copyOf(refused.keySet()));
        }
        refused.values().forEach(stdio::printError);
        return refused.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private List<String> absentMembers(RumorClient client) {
        Health health = client.status().health();
        return health.absentFor().entrySet().stream()
                .filter(each -> each.getValue().compareTo(absentFor) >= 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void evict(RumorClient client, String member) {
        JsonObject result = new JsonObject().put("evicted", member);
        if (client.evict(member, force)) {
            hasEvicted = true;
            stdio.out().println(json ? result : member + " was evicted");
        } else {
            needsMajority = true;
            stdio.out().println(json ? result.put("needs_majority", true) : member + NEEDS_MAJORITY);
        }
        stdio.out().flush();
    }

    private static Duration parseDuration(String text) {
        return Quantity.parseDuration(text)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a duration such as 30m or 1h"));
    }

    private String description(RumorClient client) {
        return client.members().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .map(member -> name + " (" + member.state() + ", " + member.reachability() + ")")
                .orElse(name);
    }
}
