package dev.rumor.client.cli.apply;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The jobs of a file or a directory, by name.
///
/// @param errors of the files that are no valid job
@NullMarked
record JobList(SortedMap<String, Job> jobs, SortedMap<String, String> errors) {

    /// @param running these jobs keep their directories if a new job names the same one
    /// @throws RumorException if the path cannot be read
    static JobList read(Path path, boolean runsHere, Set<String> running) {
        JobList list = new JobList(new TreeMap<>(), new TreeMap<>());
        Map<Path, String> directories = new HashMap<>();
        List<Path> files = new ArrayList<>(files(path));
        files.sort(Comparator.comparing(file -> !running.contains(name(file))));
        for (Path file : files) {
            try {
                Job job = new JobFile(file, runsHere).parse(name(file), runsHere ? directories : Map.of());
                job.target().directories().forEach(directory -> directories.put(directory, job.name()));
                list.jobs.put(job.name(), job);
            } catch (RumorException e) {
                list.errors.put(name(file), file + ": " + e.getMessage());
            }
        }
        return list;
    }

    /// Also of the files with errors.
    Set<String> names() {
        Set<String> names = new TreeSet<>(jobs.keySet());
        names.addAll(errors.keySet());
        return names;
    }

    private static String name(Path file) {
        return TerminalText.escape(String.valueOf(file.getFileName()).replaceFirst("(?<=.)\\.toml$", ""));
    }

    private static List<Path> files(Path path) {
        if (Files.exists(path) && !Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> all = Files.list(path)) {
            return all.filter(file -> String.valueOf(file.getFileName()).matches("[^.].*\\.toml"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw RumorException.failed(JobFile.cannotRead(path, e));
        }
    }
}
