package dev.rumor.trial.soak;

import dev.rumor.deploy.ExternalTool;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What a daemon uses at one moment. Linux only.
///
/// @param heapBytes after a full garbage collection
/// @param objects the number of live objects, by the name of their class
@NullMarked
record Sample(long heapBytes, long openFiles, long diskBytes, Map<String, Long> objects) {

    private static final ExternalTool JCMD = new ExternalTool(System.getProperty("java.home") + "/bin/jcmd");

    static Sample of(Daemon daemon) throws IOException {
        String pid = String.valueOf(daemon.program().pid());
        String histogram = JCMD.run("", pid, "GC.class_histogram");
        Map<String, Long> objects = new HashMap<>();
        long heap = 0;
        for (String line : histogram.lines().toList()) {
            String[] columns = line.strip().split(" +");
            if (columns.length > 3 && columns[0].matches("\\d+:") && !columns[3].contains(".vm.Filler")) {
                objects.merge(columns[3], Long.parseLong(columns[1]), Long::sum);
                heap += Long.parseLong(columns[2]);
            }
        }
        if (heap == 0) {
            throw new IOException("no histogram of " + daemon + ": " + histogram);
        }
        long disk =
                list(daemon.dataDirectory()).stream().mapToLong(File::length).sum();
        return new Sample(heap, list(Path.of("/proc", pid, "fd")).size(), disk, objects);
    }

    private static List<File> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(Path::toFile).toList();
        }
    }

    long count(String className) {
        return objects.getOrDefault(className, 0L);
    }

    @Override
    public String toString() {
        return "%5.1f %4d %5.1f".formatted(heapBytes / 0x1p20, openFiles, diskBytes / 0x1p20);
    }
}
