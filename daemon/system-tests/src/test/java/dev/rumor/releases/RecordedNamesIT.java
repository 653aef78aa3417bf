package dev.rumor.releases;

import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The program still has each name that the manual of the last release shows: commands, options, settings, JSON
/// fields, routes, metrics and so on. [JavaApiIT] checks the Java names of the same list.
///
/// With `-Dtest.sample=true`, most commands run in this JVM instead of through the launcher.
///
/// `-Dnames.record=true` first writes the list of the last release, which must have each feature that [OutputNames]
/// uses.
@Tag("promises")
class RecordedNamesIT {

    /// @param help that of all commands
    private record Found(SortedSet<String> names, String help) {}

    @TempDir
    private Path directory;

    @Test
    void theProgramHasTheNamesThatTheLastManualShows() throws Exception {
        if (Boolean.getBoolean("names.record")) {
            record(Release.last());
        }
        RecordedNames recorded = RecordedNames.read(RecordedNames.file(Release.last()))
                .only(name -> !name.kind().equals("java"));

        recorded.assertKeptOrInChangelog(find(Release.CURRENT, recorded.lines()).names());
    }

    private void record(Release release) throws Exception {
        Set<String> earlier = new HashSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(RecordedNames.DIRECTORY, "*.txt")) {
            files.forEach(file -> earlier.addAll(RecordedNames.read(file).lines()));
        }
        Found found = find(release, earlier);
        found.names().addAll(JavaNames.of(release));
        List<String> lines = new ArrayList<>();
        lines.add("# The names that the manual of release " + release + " shows. RecordedNamesIT wrote this list.");
        found.names().stream()
                .map(Name::new)
                .filter(new Manual(release).shownNames(found.help()))
                .forEach(name -> lines.add(name.line()));
        Files.write(RecordedNames.file(release), lines, StandardOpenOption.CREATE_NEW);
    }

    /// @param candidates names that the program may accept although its help omits them
    private Found find(Release release, Set<String> candidates) throws Exception {
        Path scratch = Files.createTempDirectory(directory, "names");
        SortedSet<String> names = new TreeSet<>(ScriptClientNames.ofPython(release, scratch));
        names.addAll(ScriptClientNames.ofNode(release));
        names.addAll(DeclaredNames.ofAlerts(release.sources().resolve("deploy/prometheus")));
        try (LoadedProgram loaded = new LoadedProgram(release.newClassLoader());
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            Function<String[], List<String>> commands =
                    Boolean.getBoolean("test.sample") ? loaded::run : arguments -> release.run(scratch, arguments);
            CommandLineNames commandLine = new CommandLineNames(release, loaded::run, scratch, candidates);
            Future<Set<String>> options = threads.submit(commandLine::collect);
            names.addAll(new OutputNames(release, release, commands, scratch).collect());
            names.addAll(options.get());
            return new Found(names, commandLine.help());
        }
    }
}
