package dev.rumor.client.cli.formats;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.InvalidTextException;
import dev.rumor.client.text.Quantity;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.AccessDeniedException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The options of `import` and `deploy` that select the input and name its keys.
@NullMarked
public final class ImportSource {

    public static final String PRUNE_HELP =
            "Delete the keys below --prefix that are not in the input and have no lifetime. The keys of skipped "
                    + "files remain.";

    private static final String STANDARD_INPUT = "-";

    private final ImportDialect dialect = new ImportDialect();
    private final SkippedKeys skipped = new SkippedKeys();
    private String path = STANDARD_INPUT;
    private boolean hasPath;
    private @Nullable ImportFormat format;
    private String prefix = "";
    private String stripped = "";

    public CommandBuilder addTo(CommandBuilder command) {
        command.option(
                        named(
                                "--format",
                                "FORMAT",
                                ImportFormat.NAMES + ". Default: detected from the content and name."),
                        ImportFormat::parse,
                        value -> format = value)
                .option(
                        named("--prefix", "PREFIX", "Put this text before each key, for example app/."),
                        ImportSource::parsePrefix,
                        text -> prefix = text)
                .option(
                        named("--strip-prefix", "PREFIX", "First remove this text from the start of each key."),
                        text -> stripped = text)
                .parameter(positional(0, "FILE", false, "A file or a directory. Default: standard input."), text -> {
                    path = text;
                    hasPath = true;
                });
        return dialect.addTo(command);
    }

    /// The prefix `app` would create `appdb/host`, and prune `apple/`.
    private static String parsePrefix(String text) {
        if (!text.isEmpty() && Character.isLetterOrDigit(text.codePointBefore(text.length()))) {
            throw new IllegalArgumentException("must end with a separator, as in " + text + "/");
        }
        return text;
    }

    public String prefix() {
        return prefix;
    }

    /// Complete after [#read].
    public SkippedKeys skipped() {
        return skipped;
    }

    public void checkPruning(boolean prune, boolean force, CommandSpec spec) {
        if (prune && prefix.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--prune needs a --prefix that is not empty");
        }
        if (force && !prune) {
            throw new ParameterException(spec.commandLine(), "--force needs --prune");
        }
    }

    /// The error for an [OutOfMemoryError].
    public static RumorException tooLarge() {
        return RumorException.failed("the input does not fit into the heap of "
                + Quantity.bytes(Runtime.getRuntime().maxMemory())
                + ": split it, or set a larger heap, as in RUMOR_JAVA_OPTS=-Xmx4g");
    }

    public List<InputKey> read(Stdio stdio) {
        List<InputKey> keys;
        try {
            keys = readPath(stdio);
        } catch (InvalidTextException e) {
            throw RumorException.failed("cannot read " + name() + ": " + e.getMessage()
                    + "; name its encoding, as in --encoding ISO-8859-1 or UTF-16LE");
        } catch (AccessDeniedException e) {
            throw RumorException.failed("cannot read " + e.getFile() + " (Permission denied)");
        } catch (IOException e) {
            throw RumorException.failed("cannot read the input: " + e.getMessage());
        }
        dialect.report(name(), stdio::printError);
        if (!prefix.isEmpty()
                && stripped.isEmpty()
                && !keys.isEmpty()
                && keys.stream().allMatch(each -> each.key().startsWith(prefix))) {
            stdio.printError("the keys already begin with " + prefix + ", so they get it twice; to avoid this, add "
                    + "--strip-prefix " + prefix);
        }
        skipped.rename(stripped, prefix);
        return prefix.isEmpty() && stripped.isEmpty()
                ? keys
                : keys.stream().map(this::rename).toList();
    }

    private String name() {
        return path.equals(STANDARD_INPUT) ? "standard input" : path;
    }

    private InputKey rename(InputKey input) {
        if (!input.key().startsWith(stripped)) {
            throw input.invalid("does not begin with " + stripped + " (--strip-prefix)");
        }
        return input.withKey(prefix + input.key().substring(stripped.length()));
    }

    private List<InputKey> readPath(Stdio stdio) throws IOException {
        if (path.isEmpty()) {
            // An unset variable of a script must not select the current directory.
            throw RumorException.failed("the name of the file is empty");
        }
        if (path.equals(STANDARD_INPUT)) {
            if (stdio.isInteractive()) {
                stdio.writeError("Reading the keys from standard input. Press Ctrl-D to finish.\n");
            }
            PushbackInputStream input = new PushbackInputStream(stdio.in());
            int first = input.read();
            if (first >= 0) {
                input.unread(first);
            } else if (!hasPath) {
                throw RumorException.failed("FILE is missing and standard input is empty; name a file or a directory");
            }
            return readStream(first < 0 ? InputStream.nullInputStream() : input, "", stdio);
        }
        File file = new File(path).getAbsoluteFile();
        if (!file.isDirectory()) {
            try (InputStream input = KeyLines.open(file)) {
                return readStream(input, file.getName(), stdio);
            }
        }
        dialect.checkAppliesTo("a directory");
        if (format != null || dialect.encoding().isPresent()) {
            throw RumorException.failed((format != null ? "--format" : "--encoding")
                    + " does not apply to a directory: each file becomes one value");
        }
        return DirectoryKeys.read(file.toPath(), skipped, stdio::printError);
    }

    private List<InputKey> readStream(InputStream input, String name, Stdio stdio) throws IOException {
        BufferedReader text = InputText.open(input, dialect.encoding().orElse(UTF_8));
        return format == null
                ? FormatDetection.read(text, name, dialect, skipped, stdio::printError)
                : format.read(text, dialect, skipped, stdio::printError);
    }
}
