package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.SecretFile;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Rights;
import dev.rumor.client.security.SignerFile;
import dev.rumor.client.security.Token;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

final class TokenCommand implements Callable<Integer> {

    private static final String[] DESCRIPTION = {
        "Print a new token for the access file, such as that of an admin. See also 'rumor access'.",
        "",
        "Save it in a file that only the client can read, and pass the file with --token-file. A daemon accepts the "
                + "token if its access file has a line with the id of the token. The command adds this line to "
                + "--access-file, or else prints it to standard error.",
        "",
        "  rumor token --as ops --allow admin \\",
        "    --secret-file cluster.secret --access-file access > ops.token",
        "",
        "The token lets the client recognise the daemons, so the command needs --secret-file or --tls-ca. The token "
                + "does not contain the secret.",
        ""
    };

    static final String RIGHTS = "Any of: write TOPIC, read TOPIC, set PREFIX, get PREFIX, deploy PREFIX, "
            + "register SERVICE, discover SERVICE, external NODE, metrics";

    private final Stdio stdio;
    private final Map<String, String> environment;
    private CommandSpec spec;
    private String name;
    private String rights;
    private Path accessFile;
    private Path renewed;
    private Path shown;
    private boolean isSigner;
    private String secretFile;
    private String authorities;
    private String cluster;

    TokenCommand(Stdio stdio, Map<String, String> environment) {
        this.stdio = stdio;
        this.environment = environment;
        this.cluster = environment.get("RUMOR_CLUSTER");
    }

    CommandSpec spec() {
        spec = new CommandBuilder("token", this, DESCRIPTION)
                .option(named("--as", "NAME", "Name of the client."), Rights::parseName, value -> name = value)
                .option(named("--allow", "RIGHTS", RIGHTS + ", admin."), Rights::normalise, value -> rights = value)
                .option(
                        named("--access-file", "FILE", "Add the client to this file."),
                        UserText::path,
                        value -> accessFile = value)
                .option(
                        named("--secret-file", "FILE", "The secret of the cluster. Default: $RUMOR_SECRET_FILE."),
                        value -> secretFile = value)
                .option(
                        named("--tls-ca", "FILE", "The authorities of the cluster. Default: $RUMOR_TLS_CA."),
                        value -> authorities = value)
                .option(
                        named("--cluster", "NAME", "The cluster, for --tls-ca. Default: $RUMOR_CLUSTER, or default."),
                        value -> cluster = value)
                .option(
                        named(
                                "--renew",
                                "FILE",
                                "Update this token file for a new secret or authority. The id of the token "
                                        + "remains the same."),
                        UserText::path,
                        value -> renewed = value)
                .flag(
                        "--signer",
                        "Print a new key for --sign-with instead. It gives no access to the cluster.",
                        on -> isSigner = on)
                .option(
                        named(
                                "--public-key",
                                "FILE",
                                "Print only the public key of this signer or token, for the signers of a job."),
                        UserText::path,
                        value -> shown = value)
                .spec();
        return spec;
    }

    @Override
    public Integer call() {
        boolean concernsToken = name != null || renewed != null || rights != null || accessFile != null;
        if (isSigner) {
            return printSigner(concernsToken || shown != null);
        }
        if (shown != null && concernsToken) {
            throw new ParameterException(
                    spec.commandLine(), "--public-key excludes --as, --renew, --allow and --access-file");
        }
        if (renewed == null ? name == null && shown == null : name != null || rights != null || accessFile != null) {
            throw new ParameterException(
                    spec.commandLine(), "use either --as NAME, or --renew FILE without --allow and --access-file");
        }
        try {
            if (shown != null) {
                stdio.out().println(Encoding.text(SignerFile.read(shown).publicKey()));
                stdio.out().flush();
            } else if (renewed == null) {
                create();
            } else {
                renew();
            }
            return ExitCode.DONE.number();
        } catch (IOException e) {
            throw RumorException.failed(e.getMessage());
        }
    }

    private int printSigner(boolean hasOtherOptions) {
        if (hasOtherOptions) {
            throw new ParameterException(
                    spec.commandLine(), "--signer excludes --as, --renew, --public-key, --allow and --access-file");
        }
        stdio.makeOutputPrivate();
        stdio.out().println(SignerFile.generate().strip());
        stdio.out().flush();
        return ExitCode.DONE.number();
    }

    private Token.Trust trust(String defaultCluster) throws IOException {
        if (secretFile == null && authorities == null) {
            secretFile = pathVariable("RUMOR_SECRET_FILE");
            authorities = pathVariable("RUMOR_TLS_CA");
        }
        if ((secretFile == null) == (authorities == null)) {
            throw new ParameterException(
                    spec.commandLine(), "use either --secret-file or --tls-ca, as for the daemons");
        }
        if (secretFile == null) {
            return new Token.Trust(
                    List.of(),
                    Certificates.read(UserText.path(authorities)),
                    cluster == null ? defaultCluster : UserText.value(UserText.withoutComment(cluster)));
        }
        ClusterSecrets secrets = ClusterSecrets.read(UserText.path(secretFile));
        // Users copy standard error to the access file, so a warning has the form of a comment.
        secrets.warnings().forEach(each -> stdio.writeError("# warning: " + TerminalText.escape(each) + "\n"));
        return Token.Trust.ofKeys(secrets.publicKeys());
    }

    /// Null if the variable is not set.
    private String pathVariable(String variable) {
        return environment.containsKey(variable) ? UserText.pathWithoutComment(environment.get(variable)) : null;
    }

    private void create() throws IOException {
        Token token = Token.generate(name, trust("default"));
        stdio.makeOutputPrivate();
        String lines = (rights == null ? "" : name + " " + rights + "\n") + name + " token " + token.id() + "\n";
        if (accessFile == null) {
            stdio.writeError("# Add this to the access file of each daemon:\n" + lines);
        } else {
            append(lines);
        }
        stdio.out().println(token.encode().strip());
        stdio.out().flush();
    }

    private void append(String lines) throws IOException {
        String before = Files.exists(accessFile) ? CredentialFiles.read(accessFile, "access") : "";
        String separator = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
        try {
            Files.writeString(accessFile, separator + lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new IOException("cannot write " + accessFile + ": " + CredentialFiles.reason(e), e);
        }
    }

    /// Renames a copy, so that the owner and the group remain the same and a running client never reads a partial file.
    private void renew() throws IOException {
        Token token = Token.read(renewed);
        String previous = token.trust().cluster();
        String text = token.withTrust(trust(previous.isEmpty() ? "default" : previous))
                .encode();
        try {
            Path file = renewed.toRealPath();
            Path copy = file.resolveSibling(file.getFileName() + ".new");
            Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            SecretFile.makePrivate(copy, renewed.toString());
            Files.writeString(copy, text, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
            boolean wasShared = !Files.getPosixFilePermissions(file).equals(Files.getPosixFilePermissions(copy));
            Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
            if (wasShared) {
                stdio.printError("now only its owner can read " + renewed
                        + "; if a program of another user needs it, give it that user's group and the mode 640");
            }
        } catch (IOException e) {
            throw new IOException("cannot write " + renewed + ": " + CredentialFiles.reason(e), e);
        }
    }
}
