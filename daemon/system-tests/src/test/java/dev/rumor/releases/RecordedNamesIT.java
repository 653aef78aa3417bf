package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The program still has each name that a release had: commands, options, settings, JSON fields, routes, metrics
/// and so on. `compatibility/names` has a list for each release, with one name on each line.
///
/// With `-Dtest.sample=true`, most commands run in this JVM instead of through the launcher.
///
/// `-Dnames.record=VERSION` also writes a new list from this checkout, or from the built checkout in
/// `-Dnames.checkout`, which must have each feature that [OutputNames] uses.
@Tag("promises")
class RecordedNamesIT {

    private static final Path LISTS = Checkout.ROOT.resolve("compatibility/names");

    @TempDir
    private Path directory;

    @Test
    void theProgramHasAllNamesOfEachRelease() throws Exception {
        Map<String, List<String>> lists = readLists();
        Set<String> recorded = new TreeSet<>();
        lists.values().forEach(recorded::addAll);

        String version = System.getProperty("names.record");
        if (version != null) {
            List<String> names = record(version, recorded);
            lists.put(version + ".txt", names);
            recorded.addAll(names);
        }
        SortedSet<String> current = namesOf(Checkout.ROOT, recorded);

        List<String> missing = new ArrayList<>();
        lists.forEach((file, names) -> names.stream()
                .filter(name -> !current.contains(name))
                .forEach(name -> missing.add(file + ": " + name)));
        assertThat(lists)
                .isNotEmpty()
                .allSatisfy((file, names) -> assertThat(names).as(file).isNotEmpty());
        assertThat(missing)
                .withFailMessage("the program lacks names of earlier releases:%n%s", String.join("\n", missing))
                .isEmpty();
    }

    private static Map<String, List<String>> readLists() throws IOException {
        Map<String, List<String>> lists = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(LISTS, "*.txt")) {
            for (Path file : files) {
                lists.put(file.getFileName().toString(), Files.readAllLines(file));
            }
        }
        return lists;
    }

    private List<String> record(String version, Set<String> recorded) throws Exception {
        Path file = LISTS.resolve(version + ".txt");
        assertThat(file).as("the list of a release must not be replaced").doesNotExist();
        Path checkout = Path.of(System.getProperty("names.checkout", Checkout.ROOT.toString()));
        List<String> names = List.copyOf(namesOf(checkout, recorded));
        Files.write(file, names, StandardOpenOption.CREATE_NEW);
        return names;
    }

    /// @param candidates names that the program may accept although its help omits them
    private SortedSet<String> namesOf(Path checkout, Set<String> candidates) throws Exception {
        Release release = Release.inCheckout(checkout, checkout.toString());
        Path scratch = Files.createTempDirectory(directory, "names");
        SortedSet<String> names = new TreeSet<>();
        try (LoadedProgram loaded = new LoadedProgram(release.newClassLoader());
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            Function<String[], List<String>> commands =
                    Boolean.getBoolean("test.sample") ? loaded::run : arguments -> release.run(scratch, arguments);
            Future<Set<String>> commandLine =
                    threads.submit(new CommandLineNames(release, loaded::run, scratch, candidates)::collect);
            names.addAll(new OutputNames(release, commands, scratch).collect());
            names.addAll(commandLine.get());
        }
        names.addAll(DeclaredNames.ofClientProtocol(release));
        names.addAll(DeclaredNames.ofAlerts(checkout.resolve("deploy/prometheus")));
        return names;
    }
}
