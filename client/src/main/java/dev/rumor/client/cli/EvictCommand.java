package dev.rumor.client.cli;

import dev.rumor.client.RumorClient;
import dev.rumor.client.text.JsonObject;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

public final class EvictCommand implements Callable<Integer> {

    private static final String[] DESCRIPTION = {
        "Remove a member that will not return.",
        "",
        "The other members no longer keep records for this member. If the member is still running, it stops. If it "
                + "is started again, it joins as a new member, and the others receive the records that only this "
                + "member has.",
        "",
        "Asks for confirmation on a terminal. Without a terminal, --yes is required. The node refuses (exit "
                + "code 1) if it cannot reach a majority of the members, because then it may itself be "
                + "disconnected.",
        "",
        "With security, use an admin token from the access file. With the local token or a certificate, repeat the "
                + "command on a majority of the other members.",
        "",
        "With --json, prints an object with the key evicted (the name), and needs_majority if you must repeat it.",
        ""
    };

    private static final String NEEDS_MAJORITY =
            " is not yet evicted on all members: repeat this command on a majority of the other members,"
                    + " or use --token-file with an admin token from the access file";

    private CommandSpec spec;
    private String name;
    private boolean force;
    private boolean yes;
    private boolean json;
    private final NodeOptions node = new NodeOptions();
    private final Stdio stdio;

    public EvictCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    CommandSpec spec() {
        CommandBuilder command = new CommandBuilder("evict", this, DESCRIPTION)
                .parameter(
                        PositionalParamSpec.builder()
                                .required(true)
                                .paramLabel("NAME")
                                .description("Name of the member."),
                        text -> text,
                        value -> name = value)
                .flag("--force", "Evict the member even if the node cannot reach a majority.", value -> force = value)
                .flag("--yes", "Do not ask for confirmation.", value -> yes = value)
                .flag("--json", "Print JSON.", value -> json = value);
        spec = node.addTo(command);
        return spec;
    }

    @Override
    public Integer call() throws IOException {
        if (!yes && !stdio.isInteractive()) {
            throw new ParameterException(spec.commandLine(), "not a terminal; use --yes to confirm");
        }
        try (RumorClient client = node.connect()) {
            if (!yes && !stdio.confirm("Evict " + description(client) + "?")) {
                stdio.printError("cancelled: " + name + " was not evicted");
                return ExitCode.FAILED.number();
            }
            JsonObject result = new JsonObject().put("evicted", name);
            if (client.evict(name, force)) {
                stdio.out().println(json ? result : name + " was evicted");
            } else {
                stdio.out().println(json ? result.put("needs_majority", true) : name + NEEDS_MAJORITY);
            }
            stdio.out().flush();
            return ExitCode.DONE.number();
        }
    }

    private String description(RumorClient client) {
        return client.members().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .map(member -> name + " (" + member.state() + ", " + member.reachability() + ")")
                .orElse(name);
    }
}
