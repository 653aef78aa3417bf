package dev.rumor.client.cli.files;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the files that are mounted singly, as with `docker run -v /srv/app.conf:/etc/app.conf`. Such a mount keeps
/// the old file after a rename.
///
/// Linux shows the mounts of another namespace only in `/proc/PID/mountinfo`, which each user may read. This class
/// finds nothing on other systems, and nothing of the processes that `/proc` hides.
@NullMarked
final class FileMounts {
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final String DELETED = "//deleted";

    /// The table begins with the unique id of a mount, so these bytes identify the namespace.
    private static final int HEAD_BYTES = 128;

    /// @param root the mounted path, within the file system
    private record Mount(String device, String root, String point) {}

    private final List<Mount> own = new ArrayList<>();

    /// One process for each device and root.
    private final Map<String, String> processes = new HashMap<>();

    private FileMounts() {}

    static FileMounts read(Path proc) {
        FileMounts mounts = new FileMounts();
        mounts.own.addAll(table(proc.resolve("self"), new HashSet<>()));
        Set<String> seen = new HashSet<>();
        for (String name : Objects.requireNonNullElse(proc.toFile().list(), new String[0])) {
            if (Character.isDigit(name.charAt(0))) {
                table(proc.resolve(name), seen)
                        .forEach(each -> mounts.processes.putIfAbsent(each.device() + " " + each.root(), name));
            }
        }
        return mounts;
    }

    /// Returns nothing for a table that was already seen, because thousands of processes can share a long one.
    private static List<Mount> table(Path process, Set<String> seen) {
        try (InputStream in = new FileInputStream(new File(process.toFile(), "mountinfo"))) {
            byte[] start = new byte[HEAD_BYTES];
            String head = new String(start, 0, in.readNBytes(start, 0, HEAD_BYTES), StandardCharsets.ISO_8859_1);
            if (seen.contains(head)) {
                return List.of();
            }
            String text = head + new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            seen.add(head);
            return Stream.of(text.split("\n"))
                    .map(line -> line.split(" ", 6))
                    .filter(fields -> fields.length == 6)
                    .map(fields -> new Mount(fields[2], decode(fields[3]), decode(fields[4])))
                    .toList();
        } catch (IOException endedOrHidden) {
            return List.of();
        }
    }

    private static String decode(String field) {
        String bytes = ESCAPE.matcher(field)
                .replaceAll(match -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(match.group(1), 8))));
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /// @param file without symbolic links
    boolean isMounted(Path file) {
        return processes.containsKey(source(file));
    }

    /// The id of a process whose mount still shows a replaced or deleted version of the file.
    Optional<String> processWithOldVersion(Path file) {
        return Optional.ofNullable(processes.get(source(file) + DELETED));
    }

    /// The device of the file, and its path within that file system.
    private String source(Path file) {
        String path = file + "/";
        String source = "";
        int longest = -1;
        for (Mount each : own) {
            String point = each.point().equals("/") ? "" : each.point();
            if (point.length() >= longest && path.startsWith(point + "/")) {
                longest = point.length();
                String root = each.root().equals("/") ? "" : each.root();
                source = each.device() + " " + root + file.toString().substring(longest);
            }
        }
        return source;
    }
}
