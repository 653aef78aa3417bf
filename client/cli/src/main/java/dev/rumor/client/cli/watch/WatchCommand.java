package dev.rumor.client.cli.watch;

import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceWatch;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CursorArgument;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Hangup;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.state.KeyStateReader;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.TerminalText;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Model.OptionSpec;

public final class WatchCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Print the current values of all keys with a prefix, and then each change.",
        "",
        "A line contains the key and its new value, or only the key with (deleted). If a key changes very often, some "
                + "values are left out, but never the newest one.",
        "",
        "If two nodes have changed a key at the same time, one value is lost. The command reports this on standard "
                + "error.",
        "",
        "If the connection is lost, watch continues at the next node of --node, or at the same node when it is back. "
                + "With --json, it also prints cursors. To continue after a cursor, pass it to --from, on any node.",
        "",
        "With --write or --exec, the command prints nothing, and applies each change on this host. The shell command "
                + "finds the prefix in $RUMOR_PREFIX, and the changed keys, one on each line, in $RUMOR_CHANGED.",
        "",
        "With --service, a line contains all healthy instances of the service, and --write keeps the file "
                + "DIR/instances with one line for each of them.",
        "",
        "On SIGHUP, watch reads its credentials again, and restores the files of --write.",
        ""
    };

    private String prefix = "";
    private String from;
    private boolean json;
    private boolean suffixes;
    private volatile Consumer<ConnectOptions> reconnect = options -> {};
    private final ServiceWatchOptions service = new ServiceWatchOptions();
    private final ApplyOptions apply = new ApplyOptions();

    public WatchCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = new CommandBuilder("watch", this, DESCRIPTION)
                .option(
                        OptionSpec.builder("--from")
                                .paramLabel("CURSOR")
                                .defaultValue("")
                                .description("Print only the changes after this cursor. " + CursorArgument.HELP),
                        CursorArgument::parse,
                        text -> from = text)
                .flag("--json", "Print JSON: one object per line.", on -> json = on)
                .flag(CursorArgument.SUFFIX_FLAG, CursorArgument.SUFFIX_HELP, on -> suffixes = on)
                .parameter(
                        positional(
                                0, "PREFIX", false, "Watch only keys that begin with this text, for example flags/."),
                        text -> prefix = text);
        return apply.addTo(service.addTo(command));
    }

    @Override
    public Integer call() {
        service.check(!prefix.isEmpty() || !from.isEmpty(), json, spec);
        apply.check(service.areUsed() ? service.prefix() : prefix, json || !from.isEmpty(), spec);
        if (service.areUsed() && apply.sharesOutput()) {
            throw usageError("--share-output cannot be combined with --service");
        }
        Hangup.handle(this::reload);
        if (service.areUsed()) {
            followService();
        } else {
            followKeys();
        }
        return ExitCode.DONE.number();
    }

    private void followService() {
        try (WatchReporter reporter = apply.reporter("the service " + service.name());
                ServiceWatch watch = node.whenListening(() -> openService(reporter))) {
            reconnect = watch::reconnect;
            if (apply.areUsed()) {
                apply.run(service.prefix(), node, cursor -> service.states(watch), stdio);
            } else {
                service.print(watch, json, stdio.out());
            }
        }
    }

    private ServiceWatch openService(WatchReporter reporter) {
        return apply.areUsed()
                ? reporter.openService(service.name(), node.addresses(), node.options(), stdio::printError)
                : service.open(node, node.options(), stdio::printError);
    }

    private void followKeys() {
        try (WatchReporter reporter = apply.reporter(prefix + "*");
                KeyWatch watch = node.whenListening(() -> openKeys(reporter))) {
            reconnect = watch::reconnect;
            if (apply.gateName().isPresent()) {
                applyAsGate(watch);
                return;
            }
            if (apply.areUsed()) {
                apply.run(
                        prefix,
                        node,
                        cursor -> KeyStateReader.start(watch, cursor, this::printConflict, state -> {}),
                        stdio);
                return;
            }
            while (watch.hasNext()) {
                print(suffixes || !json ? watch.nextWithSuffix() : watch.next());
                if (!watch.isReady()) {
                    stdio.out().flush();
                }
            }
        }
    }

    private KeyWatch openKeys(WatchReporter reporter) {
        if (!apply.areUsed()) {
            ClientIdentity identity = node.identity(stdio.printsToTerminal());
            return KeyWatch.open(prefix, from, node.addresses(), node.options(), identity, stdio::printError);
        }
        String gate = apply.gateName().orElse("");
        ClientIdentity identity = gate.isEmpty() ? node.identity(false) : ClientIdentity.UNNAMED;
        return reporter.openKeys(
                prefix, gate, apply.sharesOutput(), node.addresses(), node.options(), identity, stdio::printError);
    }

    private void applyAsGate(KeyWatch watch) {
        try (CommandGate gate = new CommandGate(watch, () -> {})) {
            Function<String, KeyStateReader> start =
                    cursor -> KeyStateReader.start(watch, cursor, this::printConflict, gate::received);
            apply.run(prefix, node, start, gate::finished, stdio);
        }
    }

    private synchronized void reload() {
        apply.repeat();
        try {
            ConnectOptions options = node.options();
            // A refusal would end the running watch, so another watch tests the credentials.
            if (service.areUsed()) {
                service.open(node, options, message -> {}).close();
            } else {
                KeyWatch.open(prefix, "", node.addresses(), options, ClientIdentity.INSPECTING, null)
                        .close();
            }
            reconnect.accept(options);
            stdio.printError("reloaded after SIGHUP");
        } catch (RumorException e) {
            stdio.printError("cannot connect again after SIGHUP: " + e.getMessage() + "; the watch continues");
        }
    }

    private void print(KeyEvent event) {
        if (json && event instanceof KeyEvent.Changed changed) {
            stdio.out().println(RolloutJson.value(changed.value()));
        } else if (json) {
            stdio.out().println(JsonFormat.event(event));
        } else if (event instanceof KeyEvent.Changed changed) {
            stdio.out().println(text(changed.value()));
        } else if (event instanceof KeyEvent.Conflict conflict) {
            stdio.out().flush();
            printConflict(conflict);
        } else if (event instanceof KeyEvent.Reset) {
            stdio.out().flush();
            stdio.printError("reset: all current values follow, and other keys no longer exist");
        }
    }

    private void printConflict(KeyEvent.Conflict conflict) {
        KeyValue winner = conflict.winner();
        KeyValue lost = conflict.lost();
        // A node does not remember the record of an old deletion.
        boolean isUnknown = winner.isDeleted() && winner.id().node().equals("unknown");
        String state = isUnknown
                ? " remains deleted"
                : " has the value " + valueText(winner) + " from " + winner.id().node();
        stdio.printError("conflict: " + TerminalText.escape(winner.key()) + state + "; the value " + valueText(lost)
                + " from " + lost.id().node() + " is lost");
    }

    private static String text(KeyValue value) {
        return TerminalText.escape(value.key()) + "  " + valueText(value);
    }

    private static String valueText(KeyValue value) {
        return value.isDeleted() ? "(deleted)" : TerminalText.escape(value.value());
    }
}
