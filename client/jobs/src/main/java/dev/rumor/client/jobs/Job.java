package dev.rumor.client.jobs;

import dev.rumor.client.LocalHost;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.files.FileLayout;
import dev.rumor.client.consumers.Pacing;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The settings of one job, see `docs/reference/jobs.md`. Equal jobs do the same.
///
/// @param patterns select the names that become files
/// @param localFiles by the name of the file
@NullMarked
record Job(
        String name,
        Sources sources,
        List<String> patterns,
        Map<String, ByteBuffer> localFiles,
        Optional<Path> identity,
        Target target,
        Commands commands,
        Optional<Pacing> pacing) {

    /// @param prefixes with placeholders, the strongest last
    /// @param line in the job file
    record Sources(List<String> prefixes, List<String> services, List<String> signers, Path file, int line) {
        static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]+)}");

        /// @throws RumorException if the host lacks a tag
        List<String> prefixesOf(LocalHost host) {
            return prefixes.stream()
                    .map(prefix -> PLACEHOLDER
                            .matcher(prefix)
                            .replaceAll(match -> Matcher.quoteReplacement(fact(match.group(1), host))))
                    .toList();
        }

        private String fact(String name, LocalHost host) {
            String value = name.equals("name") ? host.name() : host.tags().getOrDefault(name, "");
            if (value.isEmpty()) {
                throw RumorException.failed(file + ": line " + line + ": sources: " + host.name()
                        + " has no value for {" + name + "}; start its daemon with --tag " + name + "=VALUE");
            }
            return value;
        }
    }

    /// An empty `mode` or `owner` chooses nothing.
    ///
    /// @param directory the main directory, which identifies the job
    record Target(Optional<Path> directory, String mode, String owner, List<FileLayout.Rule> rules) {

        /// @param main the [#directory], or the path that replaces an absent one
        FileLayout layout(Path main) {
            return new FileLayout(main, mode, owner, rules);
        }

        /// Begins with the main directory.
        List<Path> directories() {
            return Stream.concat(directory.stream(), rules.stream().flatMap(rule -> rule.directory().stream()))
                    .distinct()
                    .toList();
        }
    }

    record Commands(
            Optional<String> check,
            Optional<String> reload,
            Optional<String> confirm,
            Duration timeout,
            Duration confirmTimeout,
            Duration pause) {}
}
