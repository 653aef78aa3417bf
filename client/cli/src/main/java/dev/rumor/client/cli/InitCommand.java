package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.security.Rights;
import dev.rumor.client.security.Token;
import dev.rumor.client.text.UserText;
import dev.rumor.client.text.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The files in `deploy` run this command before each start. The container image has no shell that could do this.
final class InitCommand implements Callable<Integer> {

    private static final String[] DESCRIPTION = {
        "Create a secret and an access file, unless they exist.", "",
        "Start the daemons with --secret-file DIR/cluster.secret --access-file DIR/access.", ""
    };

    private static final String OWNER = "rw-------";
    private static final String OWNER_AND_GROUP = "rw-r-----";

    private final Stdio stdio;
    private Path directory;
    private Path metricsToken;
    private String client;
    private String rights;
    private Path bearerFile;
    private Path tokenFile;
    private CommandSpec spec;

    InitCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    CommandSpec spec() {
        spec = new CommandBuilder("init", this, DESCRIPTION)
                .parameter(
                        positional(0, "DIR", true, "The directory for both files."),
                        UserText::path,
                        value -> directory = value)
                .option(
                        named(
                                "--metrics-token",
                                "FILE",
                                "Also create this file with a bearer value for Prometheus, unless it"
                                        + " exists. The group of the file can read it."),
                        UserText::path,
                        value -> metricsToken = value)
                .option(named("--as", "NAME", "Also add this client."), Rights::parseName, value -> client = value)
                .option(
                        named("--allow", "RIGHTS", "Add these rights to the client, see 'rumor token --help'."),
                        Rights::normalise,
                        value -> rights = value)
                .option(
                        named("--bearer-file", "FILE", "Like --metrics-token, but for the client of --as."),
                        UserText::path,
                        value -> bearerFile = value)
                .option(
                        named(
                                "--token-file",
                                "FILE",
                                "Create this file with a token for the client of --as, unless it exists."
                                        + " It must be outside DIR."),
                        UserText::path,
                        value -> tokenFile = value)
                .spec();
        return spec;
    }

    @Override
    public Integer call() {
        if ((client == null) != (rights == null && bearerFile == null && tokenFile == null)) {
            throw new ParameterException(
                    spec.commandLine(), "use --as together with --allow, --token-file or --bearer-file");
        }
        if (tokenFile != null
                && tokenFile
                        .toAbsolutePath()
                        .normalize()
                        .startsWith(directory.toAbsolutePath().normalize())) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--token-file must be outside '" + directory + "', because the daemons get this directory");
        }
        Path access = directory.resolve("access");
        Path secret = directory.resolve("cluster.secret");
        create(secret, ClusterSecrets.generate() + "\n", OWNER);
        create(access, "# The clients and their rights, see 'rumor token --help'.\n", OWNER);
        if (metricsToken != null && !Files.exists(metricsToken)) {
            addLine(access, "prometheus metrics");
            createBearer(access, "prometheus", metricsToken);
        }
        if (rights != null) {
            addLine(access, client + " " + rights);
        }
        if (bearerFile != null && !Files.exists(bearerFile)) {
            createBearer(access, client, bearerFile);
        }
        if (tokenFile != null && !Files.exists(tokenFile)) {
            createToken(access, secret);
        }
        return ExitCode.DONE.number();
    }

    private void createToken(Path access, Path secret) {
        try {
            Token token = Token.generate(
                    client, Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
            addLine(access, client + " token " + token.id());
            create(tokenFile, token.encode(), OWNER);
        } catch (IOException e) {
            throw RumorException.failed(e.getMessage());
        }
    }

    private void createBearer(Path access, String name, Path file) {
        Token token = Token.generate(name, Token.Trust.ofKeys(List.of()));
        addLine(access, name + " token " + token.id());
        create(file, token.bearer(), OWNER_AND_GROUP);
    }

    /// Renames a complete temporary file, so that a crash leaves no partial file behind.
    private void create(Path file, String text, String permissions) {
        if (Files.exists(file)) {
            return;
        }
        try {
            Path parent = Files.createDirectories(file.toAbsolutePath().getParent());
            Path temporary = Files.createTempFile(parent, ".rumor", null);
            try {
                Files.writeString(temporary, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
                if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                    Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString(permissions));
                }
                Files.move(temporary, file);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            throw cannotWrite(file, e);
        }
        stdio.out().println("created " + file);
        stdio.out().flush();
    }

    /// Appends the line unless the file has it. Several commands can do this at the same time.
    private static void addLine(Path file, String line) {
        try {
            String before = CredentialFiles.read(file, "access");
            if (Utf8.withoutMarks(before).lines().noneMatch(line::equals)) {
                String separator = before.endsWith("\n") ? "" : "\n";
                Files.writeString(file, separator + line + "\n", StandardOpenOption.APPEND, StandardOpenOption.SYNC);
            }
        } catch (IOException e) {
            throw cannotWrite(file, e);
        }
    }

    private static RumorException cannotWrite(Path file, IOException cause) {
        return RumorException.failed("cannot write " + file + ": " + CredentialFiles.reason(cause));
    }
}
