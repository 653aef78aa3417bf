package dev.rumor.client.jobs;

import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.cli.files.AccessOptions;
import dev.rumor.client.cli.files.FileLayout;
import dev.rumor.client.cli.formats.TomlSettings;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.shared.SignedSets;
import dev.rumor.client.text.KeyPattern;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.SmallFiles;
import dev.rumor.client.text.UserText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Parses the file of one job.
@NullMarked
final class JobFile {
    private static final String SERVICE = "service:";
    private static final String MATCH = "match";
    private static final String RESTARTS = "restarts";
    private static final int MAX_SOURCES = 32;
    private static final List<String> SETTINGS = List.of(
            "sources",
            "files",
            "directory",
            "mode",
            "owner",
            "check",
            "reload",
            "confirm",
            "timeout",
            "confirm_timeout",
            "pause",
            RESTARTS,
            "restart_limit",
            "drain",
            "signers",
            "identity",
            "allow_unsigned",
            MATCH);

    private final Path file;
    private final TomlSettings settings;
    private final Map<String, TomlSettings> tables;
    private final boolean runsHere;

    /// @param runsHere false for a dry run, whose host can lack the owner and the identity
    /// @throws RumorException with the line and the cause, like [#parse]
    JobFile(Path file, boolean runsHere) {
        this.file = file;
        this.runsHere = runsHere;
        try {
            settings = new TomlSettings(read(file), SETTINGS);
        } catch (IllegalArgumentException e) {
            throw RumorException.failed(String.valueOf(e.getMessage()));
        }
        tables = settings.tables(MATCH, List.of("directory", "mode", "owner"));
    }

    /// @param directories the names of the other jobs, by their directory
    Job parse(String name, Map<Path, String> directories) {
        Job.Sources sources = sources();
        Map<String, ByteBuffer> local = new TreeMap<>();
        List<Optional<String>> files = settings.list("files", text -> patternOrLocal(text, local));
        List<String> patterns = files.isEmpty()
                ? List.of("*")
                : files.stream().flatMap(Optional::stream).toList();
        if (sources.prefixes().isEmpty() && local.isEmpty()) {
            throw settings.error("sources", "the job has no files; add a prefix, or add a local template to 'files'");
        }
        try {
            KeyPattern.anyOf(patterns);
        } catch (IllegalArgumentException e) {
            throw settings.error("files", String.valueOf(e.getMessage()));
        }
        Optional<Path> identity = settings.text("identity", this::identity);
        if (!settings.flag("allow_unsigned")
                && identity.isPresent()
                && sources.signers().isEmpty()) {
            throw settings.error(
                    "identity",
                    "a changed template could publish the secrets; add 'signers', or allow_unsigned = true");
        }
        Job.Target target = target(identity.isPresent(), directories);
        Optional<String> restarts = settings.text(RESTARTS, Pacing::parseName);
        Job.Commands commands = commands(restarts.isPresent());
        return new Job(name, sources, patterns, local, identity, target, commands, pacing(restarts, commands));
    }

    private Job.Sources sources() {
        List<String> all = settings.list("sources", JobFile::source);
        if (all.size() > MAX_SOURCES) {
            throw settings.error("sources", "the limit is " + MAX_SOURCES + " sources");
        }
        return new Job.Sources(
                all.stream().filter(each -> !each.startsWith(SERVICE)).toList(),
                all.stream()
                        .filter(each -> each.startsWith(SERVICE))
                        .map(each -> each.substring(SERVICE.length()))
                        .distinct()
                        .toList(),
                settings.list("signers", SignedSets::parseSigner),
                file,
                settings.line("sources"));
    }

    private static String source(String text) {
        if (text.startsWith(SERVICE)) {
            return SERVICE
                    + ServiceLimits.serviceName(text.substring(SERVICE.length()))
                            .toLowerCase(Locale.ROOT);
        } else if (!text.endsWith("/")) {
            throw new IllegalArgumentException("'" + text + "' must end with '/', or begin with '" + SERVICE + "'");
        } else if (Job.Sources.PLACEHOLDER.matcher(text).replaceAll("").matches("(?s).*[{}].*")) {
            throw new IllegalArgumentException("'" + text + "' has an invalid placeholder; use {name} or {TAG}");
        }
        return text;
    }

    private Optional<String> patternOrLocal(String text, Map<String, ByteBuffer> local) {
        if (!text.matches("\\.{0,2}/.*")) {
            return Optional.of(text);
        }
        String name = String.valueOf(path(text).getFileName());
        if (local.put(name, ByteBuffer.wrap(read(path(text)))) != null) {
            throw new IllegalArgumentException("two local files have the name '" + name + "'");
        }
        return Optional.empty();
    }

    private Path identity(String text) {
        if (text.contains("AGE-SECRET-KEY-")) {
            throw new IllegalArgumentException("must be the path of a file, not the key itself");
        } else if (runsHere) {
            read(path(text));
        }
        return path(text);
    }

    private Job.Target target(boolean hasSecrets, Map<Path, String> directories) {
        Optional<Path> directory = directory(settings, directories);
        if (directory.isEmpty() && hasSecrets) {
            throw settings.error("identity", "a job with secrets needs a 'directory'");
        }
        String mode = mode(settings).orElse(hasSecrets ? "600" : "");
        String owner = owner(settings).orElse("");
        List<FileLayout.Rule> rules = new ArrayList<>();
        tables.forEach((pattern, table) -> {
            checkPattern(pattern, table);
            Optional<Path> further = directory(table, directories);
            if (further.isPresent() && directory.isEmpty()) {
                throw table.error("directory", "the job also needs a 'directory' above the first table");
            }
            rules.add(new FileLayout.Rule(
                    pattern, further, mode(table).orElse(mode), owner(table).orElse(owner)));
        });
        return new Job.Target(directory, mode, owner, List.copyOf(rules));
    }

    /// A pattern that cannot match would give a secret the mode of the other files.
    private static void checkPattern(String pattern, TomlSettings table) {
        try {
            KeyPattern.anyOf(List.of(pattern));
        } catch (IllegalArgumentException e) {
            throw table.error(MATCH, String.valueOf(e.getMessage()));
        }
        if (pattern.matches("\\.{0,2}/.*")) {
            throw table.error(MATCH, "'" + pattern + "' is a path; use the name of the file, as in \"*.key\"");
        } else if (pattern.matches(".*\\.(peb|age)")) {
            throw table.error(MATCH, "'" + pattern + "' names a key, but its file loses .peb or .age; omit the ending");
        }
    }

    private Optional<Path> directory(TomlSettings table, Map<Path, String> directories) {
        Optional<Path> directory = table.text("directory", this::path);
        directory.map(directories::get).ifPresent(other -> {
            throw table.error("directory", "the job '" + other + "' uses it too; combine the jobs");
        });
        return directory;
    }

    private static Optional<String> mode(TomlSettings table) {
        table.text("mode", text -> AccessOptions.of(text, ""));
        return table.text("mode", Function.identity());
    }

    private Optional<String> owner(TomlSettings table) {
        table.text("owner", text -> AccessOptions.of("", runsHere ? text : ""));
        return table.text("owner", Function.identity());
    }

    /// A program needs longer to start than to reload.
    private Job.Commands commands(boolean restarts) {
        return new Job.Commands(
                text("check"),
                text("reload"),
                text("confirm"),
                settings.text("timeout", Quantity::parseTimeout).orElse(Duration.ofMinutes(5)),
                settings.text("confirm_timeout", Quantity::parseTimeout).orElse(Duration.ofSeconds(restarts ? 60 : 10)),
                settings.text("pause", JobFile::timeOrZero).orElse(Duration.ofSeconds(1)));
    }

    private static Duration timeOrZero(String text) {
        return text.matches("0m?s?") ? Duration.ZERO : Quantity.parseTimeout(text);
    }

    private Optional<Pacing> pacing(Optional<String> restarts, Job.Commands commands) {
        Optional<String> limit = settings.textOrNumber("restart_limit", Pacing::parseLimit);
        Optional<Duration> drain = settings.text("drain", JobFile::timeOrZero);
        if (restarts.isEmpty()) {
            if (limit.isPresent() || drain.isPresent()) {
                throw settings.error(
                        limit.isPresent() ? "restart_limit" : "drain", "needs 'restarts' with the name of a service");
            }
            return Optional.empty();
        } else if (commands.reload().isEmpty()) {
            throw settings.error(RESTARTS, "needs a 'reload' that restarts the program");
        } else if (restarts.get().startsWith(SERVICE)) {
            throw settings.error(RESTARTS, "must be the name of the service, without '" + SERVICE + "'");
        }
        return Optional.of(new Pacing(
                restarts.get(),
                limit.orElse("25%"),
                drain.orElse(Duration.ofSeconds(5)),
                commands.timeout(),
                commands.confirmTimeout(),
                commands.confirm().isPresent()));
    }

    private Optional<String> text(String name) {
        return settings.text(name, Function.identity());
    }

    private Path path(String text) {
        return file.toAbsolutePath().resolveSibling(UserText.path(text)).normalize();
    }

    private static byte[] read(Path path) {
        try {
            return SmallFiles.read(path);
        } catch (IOException e) {
            throw new IllegalArgumentException(cannotRead(path, e), e);
        }
    }

    static String cannotRead(Path path, IOException e) {
        return "cannot read " + path + ": " + CredentialFiles.reason(e);
    }
}
