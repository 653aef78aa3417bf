package dev.rumor.client.cli.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Identifies a sidecar across its restarts, so that the daemon takes no other process for its successor.
///
/// @param proc the file system with the facts of this process, which only Linux has
/// @param directory the working directory
@NullMarked
record SidecarPlace(Path proc, Map<String, String> environment, String user, String directory) {

    private static final int DIGEST_BYTES = 8;

    /// With these, supervisord and PM2 distinguish the copies of one command.
    private static final List<String> INSTANCE_VARIABLES =
            List.of("SUPERVISOR_GROUP_NAME", "SUPERVISOR_PROCESS_NAME", "pm_id");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)");

    static SidecarPlace ofThisProcess() {
        return new SidecarPlace(
                Path.of("/proc"),
                System.getenv(),
                System.getProperty("user.name", ""),
                System.getProperty("user.dir", ""));
    }

    /// A container that restarts in its pod keeps its host name. Java would also look the name up, which can hang.
    String host() {
        return lines("sys/kernel/hostname")
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("localhost");
    }

    /// The host name, and a digest of what distinguishes the sidecars of a host.
    String of(List<String> arguments) {
        List<String> facts = new ArrayList<>(List.of(user, directory, unit(), container()));
        variables(arguments).forEach(name -> facts.add(environment.getOrDefault(name, "")));
        facts.addAll(arguments);
        return host() + "/" + digest(String.join("\0", facts));
    }

    /// Includes those that a command names, as in `curl localhost:$PORT`. Others can differ at each start.
    private static Stream<String> variables(List<String> arguments) {
        return Stream.concat(
                INSTANCE_VARIABLES.stream(),
                arguments.stream()
                        .flatMap(each -> VARIABLE.matcher(each).results())
                        .map(match -> match.group(1)));
    }

    /// The innermost service of systemd. The other parts of a control group can differ at each start.
    private String unit() {
        return lines("self/cgroup")
                .filter(line -> line.startsWith("0::") || line.contains(":name=systemd:"))
                .flatMap(line -> Stream.of(line.split("/")))
                .filter(part -> part.endsWith(".service"))
                .reduce("", (outer, inner) -> inner);
    }

    /// Containers can share a host name, as they do in the network of their host. But each pod or container gets its
    /// `/etc/hosts` from a directory of its own, which outlasts a restart.
    private String container() {
        return lines("self/mountinfo")
                .map(line -> line.split(" "))
                .filter(fields -> fields.length > 4 && fields[4].equals("/etc/hosts"))
                .map(fields -> fields[3].replace("//deleted", ""))
                .findFirst()
                .orElse("");
    }

    private Stream<String> lines(String file) {
        try {
            return Files.readAllLines(proc.resolve(file), ISO_8859_1).stream();
        } catch (IOException notLinux) {
            return Stream.empty();
        }
    }

    private static String digest(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each Java platform has SHA-256", e);
        }
    }
}
