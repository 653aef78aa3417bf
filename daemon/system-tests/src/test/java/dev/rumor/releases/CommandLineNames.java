package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the commands, options, settings and environment variables of a program. Its help lists most of them. The
/// help omits deprecated names, so the program is also asked whether it accepts the recorded names.
final class CommandLineNames {

    private static final Pattern COMMAND = Pattern.compile("(?m)^  ([a-z][a-z-]*) ");
    private static final Pattern SUBCOMMANDS = Pattern.compile("(?m)^Commands:\n((?: .*\n)+)");
    private static final Pattern OPTION = Pattern.compile("(?m)(?:^ {2}|^ {6}|(?<=^ {2}-\\w), )(--?[a-z][a-z-]*)");
    private static final Pattern VARIABLE = Pattern.compile("\\b([A-Z]+(?:_[A-Z]+)+)\\b");

    /// No release has this name. If the program refuses it, the errors for unknown names are recognized.
    private static final String UNKNOWN = "no-such-name";

    private static final Pattern UNKNOWN_SETTING =
            Pattern.compile("unknown (?:environment variable|setting) ([\\w-]+)|([\\w-]+) in .* is no setting");

    private final Release release;
    private final Function<String[], List<String>> commands;
    private final Path directory;
    private final Set<String> candidates;
    private final StringJoiner allHelp = new StringJoiner("\n");

    /// @param commands runs a command that must succeed, and returns its output
    CommandLineNames(
            Release release, Function<String[], List<String>> commands, Path directory, Set<String> candidates) {
        this.release = release;
        this.commands = commands;
        this.directory = directory;
        this.candidates = candidates;
    }

    Set<String> collect() throws IOException {
        String help = String.join("\n", release.run(directory, "--help"));
        allHelp.add(help);
        Set<String> names = new TreeSet<>();
        find(OPTION, help).forEach(option -> names.add("option rumor " + option));
        find(COMMAND, help).flatMap(this::namesOfCommand).forEach(names::add);
        for (String command : List.of("daemon", "cluster")) {
            Set<String> settings = withPrefix(names, "option " + command + " --");
            settings.removeAll(Set.of("help", "config"));
            settings.addAll(withPrefix(candidates, "setting " + command + " "));
            for (String setting : accepted(settings, all -> errorWithFile(command, all))) {
                names.add("setting " + command + " " + setting);
            }
            for (String setting : accepted(settings, all -> errorWithVariables(command, all))) {
                names.add("variable " + command + " " + variable(setting));
            }
        }
        return names;
    }

    /// The help of all commands, after [#collect].
    String help() {
        return allHelp.toString();
    }

    /// @param command one word, or two for a subcommand such as `rollout start`
    private Stream<String> namesOfCommand(String command) {
        String help = String.join("\n", commands.apply(words(command, "--help")));
        allHelp.add(help);
        Set<String> options = find(OPTION, help).collect(Collectors.toCollection(TreeSet::new));
        for (String option : withPrefix(candidates, "option " + command + " ")) {
            // The prefix also matches the options of subcommands.
            if (option.startsWith("-") && !options.contains(option) && acceptsOption(command, option)) {
                options.add(option);
            }
        }
        List<String> names = new ArrayList<>(List.of("command " + command));
        options.forEach(option -> names.add("option " + command + " " + option));
        find(VARIABLE, help).forEach(variable -> names.add("variable " + command + " " + variable));
        find(SUBCOMMANDS, help)
                .flatMap(list -> find(COMMAND, list))
                .flatMap(subcommand -> namesOfCommand(command + " " + subcommand))
                .forEach(names::add);
        return names.stream();
    }

    private static String[] words(String command, String... arguments) {
        return Stream.concat(Stream.of(command.split(" ")), Stream.of(arguments))
                .toArray(String[]::new);
    }

    /// The error names the first unknown option. The second option prevents the command from running.
    private boolean acceptsOption(String command, String option) {
        return Stream.of(option + "=1", option)
                .map(argument -> usageError(Map.of(), words(command, argument, "--" + UNKNOWN)))
                .anyMatch(error -> error.contains("has no option --" + UNKNOWN));
    }

    private interface Attempt {
        String errorWith(Set<String> settings) throws IOException;
    }

    /// Gives all settings to the program at once, and removes those that it refuses as unknown.
    private static Set<String> accepted(Set<String> settings, Attempt attempt) throws IOException {
        Set<String> remaining = new TreeSet<>(settings);
        remaining.add(UNKNOWN);
        String error;
        do {
            error = attempt.errorWith(remaining);
        } while (unknownSetting(error)
                .filter(name -> remaining.removeIf(each -> name.equals(each) || name.equals(variable(each))))
                .isPresent());
        assertThat(remaining).as("settings accepted with the error '%s'", error).doesNotContain(UNKNOWN);
        return remaining;
    }

    private static Optional<String> unknownSetting(String error) {
        return UNKNOWN_SETTING
                .matcher(error)
                .results()
                .findFirst()
                .map(found -> found.group(found.group(1) == null ? 2 : 1));
    }

    /// The invalid fanout prevents the start of a node.
    private String errorWithFile(String command, Set<String> settings) throws IOException {
        Path file = directory.resolve("settings.properties");
        Files.write(file, settings.stream().map(each -> each + "=1").toList());
        return usageError(Map.of(), command, "--fanout=0", "--config=" + file);
    }

    private String errorWithVariables(String command, Set<String> settings) {
        Map<String, String> variables =
                settings.stream().collect(Collectors.toMap(CommandLineNames::variable, each -> "1"));
        return usageError(variables, command, "--fanout=0");
    }

    private String usageError(Map<String, String> variables, String... arguments) {
        try (Program program = release.start(directory, variables, List.of(arguments))) {
            assertThat(program.exitCode())
                    .as("exit code of " + List.of(arguments))
                    .isEqualTo(2);
            return String.join("\n", program.errorLines());
        }
    }

    private static String variable(String setting) {
        return "RUMOR_" + setting.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static Stream<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }

    /// The rest of each name that has this prefix.
    private static Set<String> withPrefix(Set<String> names, String prefix) {
        return names.stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
