package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.AccessClient;
import dev.rumor.client.AccessEntry;
import dev.rumor.client.AccessResult;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CommandGroup;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.json.AccessJson;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Timestamps;
import dev.rumor.client.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The subcommands of `rumor access`. Each of them has an instance of its own.
@NullMarked
final class AccessCommands {

    private static final String NAME_OR_ID = "The name of the client, or the id of a token.";

    private final Stdio stdio;
    private final NodeOptions node = new NodeOptions();
    private CommandSpec spec = CommandSpec.create();
    private String name = "";
    private String rights = "";
    private Optional<Instant> expiry = Optional.empty();
    private @Nullable Path certificate;
    private boolean suspendsGrants;
    private boolean yes;
    private boolean json;

    private AccessCommands(Stdio stdio) {
        this.stdio = stdio;
    }

    static CommandSpec spec(Stdio stdio) {
        List<CommandSpec> commands = Stream.<Function<AccessCommands, CommandSpec>>of(
                        AccessCommands::defineGrant,
                        AccessCommands::defineChange,
                        AccessCommands::defineList,
                        AccessCommands::defineRevoke,
                        AccessCommands::defineSign)
                .map(define -> define.apply(new AccessCommands(stdio)))
                .toList();
        return CommandGroup.of(
                "access",
                commands,
                "Grant and revoke access on all members.",
                "",
                "A change needs --token-file with an admin token of the access file. Exit code 4 means that the"
                        + " named members lack the change.",
                "");
    }

    private CommandSpec defineGrant() {
        return define(withTerms(withName(
                new CommandBuilder("grant", this::grant, "Print a new token that all members accept. Needs --allow."),
                "The name of the client.")));
    }

    private CommandSpec defineChange() {
        return define(withTerms(withName(
                new CommandBuilder(
                        "change", this::change, "Replace the rights or the expiry of a grant. The token remains."),
                NAME_OR_ID)));
    }

    private CommandSpec defineList() {
        return define(new CommandBuilder(
                "list", () -> run(this::list), "List the grants, the revocations and the access file."));
    }

    private CommandSpec defineRevoke() {
        return define(withName(
                        new CommandBuilder(
                                "revoke",
                                this::revoke,
                                "Revoke tokens or a certificate for good, and close their connections."),
                        "The name of the client or the node, or the id of a token.")
                .option(
                        named(
                                "--cert",
                                "FILE",
                                "Revoke this certificate instead. For a node, all members remove and refuse it."),
                        UserText::path,
                        file -> certificate = file)
                .flag("--yes", "For an admin: sign its statements again without asking.", on -> yes = on)
                .flag("--suspend-grants", "For an admin: sign only its revocations again.", on -> suspendsGrants = on));
    }

    private CommandSpec defineSign() {
        return define(new CommandBuilder(
                        "sign", () -> run(this::sign), "Sign the statements of former admins and secrets again.")
                .flag("--yes", "Do not ask for confirmation.", on -> yes = on));
    }

    private CommandBuilder withName(CommandBuilder command, String help) {
        return command.parameter(positional(0, "NAME", true, help), Rights::parseName, text -> name = text);
    }

    private CommandBuilder withTerms(CommandBuilder command) {
        return command.option(
                        named("--allow", "RIGHTS", TokenCommand.RIGHTS + "."),
                        AccessStatement::checkRights,
                        text -> rights = text)
                .option(
                        named(
                                "--expires",
                                "TIME",
                                "A duration such as 90d, a time such as '2030-01-31 08:00', or never."),
                        text -> text.equals("never") ? Optional.<Instant>empty() : Optional.of(parseExpiry(text)),
                        time -> expiry = time);
    }

    private static Instant parseExpiry(String text) {
        ZonedDateTime now = ZonedDateTime.now();
        try {
            Instant time = Timestamps.parse(text, now);
            if (!time.isAfter(now.toInstant())) {
                throw new IllegalArgumentException(
                        "'" + text + "' is in the past: it means " + Timestamps.format(time));
            }
            return time;
        } catch (DateTimeException notATime) {
            return now.toInstant().plus(Quantity.parseTtl(text));
        }
    }

    private CommandSpec define(CommandBuilder command) {
        spec = node.addTo(command.flag("--json", "Print JSON.", on -> json = on));
        return spec;
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), problem);
        }
    }

    private int run(Function<AccessClient, ExitCode> command) {
        return runWithClient(client -> command.apply(client.access()));
    }

    private int runWithClient(Function<RumorClient, ExitCode> command) {
        try (RumorClient client = node.connect()) {
            ExitCode code = command.apply(client);
            stdio.out().flush();
            return code.number();
        } catch (IllegalArgumentException refused) {
            throw RumorException.failed(refused.getMessage());
        }
    }

    private boolean hasExpiry() {
        return spec.commandLine().getParseResult().hasMatchedOption("--expires");
    }

    private int grant() {
        require(!rights.isEmpty(), "grant needs --allow");
        stdio.makeOutputPrivate();
        return run(access -> {
            AccessClient.Granted granted = access.grant(name, rights, expiry);
            AccessResult result = granted.result();
            stdio.out()
                    .println(
                            json
                                    ? AccessJson.result(result)
                                            .put("token", granted.token())
                                            .put("bearer", granted.bearer())
                                    : granted.token().strip());
            stdio.out().flush();
            describe("granted " + name, result);
            // A script that failed for each absent host would lose a token that works.
            return result.isRefused() ? ExitCode.TIMED_OUT : ExitCode.DONE;
        });
    }

    private int change() {
        require(!rights.isEmpty() || hasExpiry(), "change needs --allow or --expires");
        return run(access -> report("changed " + name, change(access)));
    }

    private AccessResult change(AccessClient access) {
        if (rights.isEmpty()) {
            return access.changeExpiry(name, expiry);
        }
        return !hasExpiry() ? access.changeRights(name, rights) : access.change(name, rights, expiry);
    }

    private ExitCode list(AccessClient access) {
        print(access.list());
        return ExitCode.DONE;
    }

    private int revoke() {
        Path file = certificate;
        return file == null ? run(this::revokeTokens) : runWithClient(client -> revokeCertificate(client, file));
    }

    /// The file can be an earlier certificate of a stolen host. Only the operator can tell that host from a successor.
    private ExitCode revokeCertificate(RumorClient client, Path file) {
        AccessResult result = client.access().revokeCertificate(name, file);
        String change = "revoked the certificate of " + name;
        if (!isOfNode(file)
                || client.members().stream().noneMatch(each -> each.name().equals(name))) {
            return report(change, result);
        }
        if (json) {
            stdio.out().println(AccessJson.result(result).put("still_member", true));
        }
        describe(change, result);
        stdio.printError(name + " is still a member, because it shows another certificate;"
                + " if it is the host that you want to shut out, revoke that certificate too");
        return result.isComplete() ? ExitCode.FAILED : ExitCode.TIMED_OUT;
    }

    private static boolean isOfNode(Path certificate) {
        try {
            return Certificates.owner(Certificates.read(certificate).get(0))
                    .role()
                    .equals(Certificates.NODE);
        } catch (IOException | CertificateException unusable) {
            throw RumorException.failed(unusable.getMessage());
        }
    }

    private ExitCode revokeTokens(AccessClient access) {
        ExitCode code = report("revoked " + name, access.revoke(name, signed -> {
            confirm(
                    signed,
                    suspendsGrants
                            ? "Revoke " + name + ", and suspend these grants?"
                            : "Revoke " + name + ", and sign its statements with your token?");
            return !suspendsGrants;
        }));
        if (access.list(name).stream().anyMatch(each -> each.id().equals(AccessEntry.CERTIFICATE))) {
            stdio.printError("the access file still accepts certificates of " + name + "; revoke one with --cert");
        }
        return code;
    }

    private ExitCode sign(AccessClient access) {
        Optional<AccessResult> result = access.signAgain(outdated -> {
            confirm(outdated, "Sign these statements with your token?");
            return true;
        });
        if (result.isEmpty()) {
            stdio.printError("no statement of this node needs a new signature");
        }
        return result.map(signed -> report("signed the statements", signed)).orElse(ExitCode.DONE);
    }

    private void confirm(List<AccessEntry> entries, String question) {
        print(entries);
        stdio.out().flush();
        require(yes || stdio.isInteractive(), "not a terminal; use --yes to confirm: " + question);
        try {
            if (!yes && !stdio.confirm(question)) {
                throw RumorException.failed("cancelled: nothing was changed");
            }
        } catch (IOException e) {
            throw RumorException.failed("cannot read the answer: " + e.getMessage());
        }
    }

    private void print(List<AccessEntry> entries) {
        if (json) {
            stdio.out()
                    .println(JsonObject.array(
                            entries.stream().map(AccessJson::entry).toList()));
            return;
        }
        Table table = new Table().row("NAME", "ID", "STATE", "SIGNER", "EXPIRES", "RIGHTS");
        entries.forEach(each -> table.row(
                each.name(),
                each.id(),
                each.state(),
                each.signer().orElse("(file)"),
                each.expires().map(Timestamps::format).orElse("-"),
                each.rights()));
        table.print(stdio.out());
    }

    private ExitCode report(String change, AccessResult result) {
        if (json) {
            stdio.out().println(AccessJson.result(result));
        }
        describe(change, result);
        return result.isComplete() ? ExitCode.DONE : ExitCode.TIMED_OUT;
    }

    private void describe(String change, AccessResult result) {
        if (!json) {
            stdio.printError(change + " on "
                    + (result.members() - result.missing().size()) + " of " + result.members() + " members");
            result.missing().forEach((member, reason) -> stdio.printError(member + " " + reason));
        }
    }
}
