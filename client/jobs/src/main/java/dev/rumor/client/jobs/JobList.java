package dev.rumor.client.jobs;

import dev.rumor.client.RumorException;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
record JobList(SortedMap<String, Job> jobs, SortedMap<String, HandlerJob> handlers, SortedMap<String, String> errors) {

    /// The limit of the daemon.
    private static final int MAX_NAME_CHARACTERS = 120;

    /// @param running these jobs keep their directories if a new job names the same one
    /// @throws RumorException if the path cannot be read
    static JobList read(Path path, boolean runsHere, Set<String> running) {
        JobList list = new JobList(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        Map<Path, String> directories = new HashMap<>();
        List<Path> files = new ArrayList<>(files(path));
        files.sort(Comparator.comparing(file -> !running.contains(name(file))));
        for (Path file : files) {
            try {
                Optional<HandlerJob> handler = HandlerJob.read(file, name(file));
                if (handler.isPresent()) {
                    list.handlers.put(name(file), handler.get());
                    continue;
                }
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
        names.addAll(handlers.keySet());
        names.addAll(errors.keySet());
        return names;
    }

    /// The jobs that the daemon must remember. A wrong file stands for any job, because its previous version continues.
    ///
    /// @param path as in [#read]
    JobFiles describe(Path path) {
        boolean isDirectory = Files.isDirectory(path);
        String root = isDirectory ? path.toAbsolutePath().normalize().toString() : identify(path);
        return new JobFiles(
                root,
                names().stream()
                        .map(name -> new JobFiles.Definition(
                                isDirectory ? root + "/" + name + ".toml" : root,
                                Optional.ofNullable(jobs.get(name)).map(JobList::directoryOf),
                                handlers.containsKey(name)))
                        .toList());
    }

    /// The path under which the daemon knows a job file. It follows from the name of the job.
    static String identify(Path file) {
        return file.toAbsolutePath().normalize().getParent() + "/" + name(file) + ".toml";
    }

    /// Empty for a temporary directory, which changes with each run.
    static String directoryOf(Job job) {
        return job.target().directory().map(Path::toString).orElse("");
    }

    private static String name(Path file) {
        String name = TerminalText.escape(String.valueOf(file.getFileName()).replaceFirst("(?<=.)\\.toml$", ""));
        return name.length() <= MAX_NAME_CHARACTERS ? name : shorten(name, name, MAX_NAME_CHARACTERS);
    }

    /// Ends the text with a hash of the whole name, so that different names remain different.
    static String shorten(String text, String name, int length) {
        String end = "-" + Sha256.hex(name.getBytes(StandardCharsets.UTF_8)).substring(0, 8);
        int kept = Math.min(text.length(), length - end.length());
        return text.substring(0, Character.isHighSurrogate(text.charAt(kept - 1)) ? kept - 1 : kept) + end;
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
