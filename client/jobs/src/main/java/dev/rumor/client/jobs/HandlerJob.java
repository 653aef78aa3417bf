package dev.rumor.client.jobs;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.cli.formats.TomlSettings;
import dev.rumor.client.cli.watch.Handler;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.SmallFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// A job file that runs a command for each broadcast, like `rumor tail --consumer NAME --exec`. Equal jobs do the same.
///
/// @param handler has no variables for the connection yet
@NullMarked
record HandlerJob(ConsumerOptions consumer, Handler handler) {

    private static final List<String> SETTINGS =
            List.of("topics", "exec", "timeout", "attempts", "on_gap", "max_age", "origins", "reply");

    /// Empty if the file is no handler, which includes one that cannot be read.
    ///
    /// @throws RumorException with the line and the cause
    static Optional<HandlerJob> read(Path file, String name) {
        byte[] content;
        try {
            content = SmallFiles.read(file);
        } catch (IOException reportedByJobFile) {
            return Optional.empty();
        }
        Set<String> names = TomlSettings.names(content);
        if (!names.contains("topics") && !names.contains("exec")) {
            return Optional.empty();
        }
        TomlSettings settings = new TomlSettings(content, SETTINGS);
        return Optional.of(new HandlerJob(consumer(settings, file, name), handler(settings)));
    }

    private static ConsumerOptions consumer(TomlSettings settings, Path file, String name) {
        List<String> topics = settings.list("topics", Function.identity());
        if (topics.isEmpty()) {
            throw settings.error("exec", "a handler needs 'topics'; [\"*\"] selects all");
        }
        try {
            return ConsumerOptions.of(consumerName(name), new TopicPatterns(topics))
                    .file(JobList.identify(file));
        } catch (IllegalArgumentException e) {
            throw settings.error("topics", String.valueOf(e.getMessage()));
        }
    }

    /// A file can have any name, while a consumer has only some characters.
    private static String consumerName(String name) {
        try {
            return ConsumerOptions.checkName(name);
        } catch (IllegalArgumentException invalid) {
            return JobList.shorten(name.replaceAll("[^\\w.-]", "_"), name, 64);
        }
    }

    private static Handler handler(TomlSettings settings) {
        String command = settings.text("exec", Function.identity())
                .orElseThrow(() -> settings.error("topics", "a handler needs a command in 'exec'"));
        try {
            return new Handler(
                    command,
                    settings.text("on_gap", Function.identity()),
                    Map.of(),
                    settings.text("timeout", Quantity::parseTimeout),
                    settings.count("attempts").orElse(0),
                    settings.text("max_age", Quantity::parseTtl),
                    new TrustedOrigins(settings.list("origins", Function.identity())),
                    settings.flag("reply"));
        } catch (IllegalArgumentException e) {
            throw settings.error("origins", String.valueOf(e.getMessage()));
        }
    }
}
