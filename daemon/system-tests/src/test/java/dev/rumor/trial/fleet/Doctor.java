package dev.rumor.trial.fleet;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Runs `rumor doctor` on one host, and looks for findings about another one.
@NullMarked
record Doctor(Daemon asked, Daemon sick) {

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /// Waits until the findings of this kind name the sick host and no other one.
    ///
    /// @param words a part of the message
    void awaitFinding(String kind, String words) throws IOException, InterruptedException {
        Predicate<JsonNode> isRight =
                finding -> finding.path("member").asString().equals(sick.name);
        await(
                kind,
                "does not name only " + sick.name + " with " + kind + " " + words,
                found -> found.stream().allMatch(isRight)
                        && found.stream()
                                .anyMatch(
                                        each -> each.path("message").asString().contains(words)));
    }

    void awaitNoFinding(String kind) throws IOException, InterruptedException {
        await(kind, "still reports " + kind, List::isEmpty);
    }

    private void await(String kind, String problem, Predicate<List<JsonNode>> isExpected)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            JsonNode all = findings();
            // A member that has not answered may have any problem.
            if (ofKind(all, "unknown").isEmpty() && isExpected.test(ofKind(all, kind))) {
                return;
            }
            if (Timing.secondsSince(start) > Timing.LIMIT.toSeconds()) {
                throw new IOException("doctor " + problem + ": " + all);
            }
            Thread.sleep(PAUSE);
        }
    }

    private static List<JsonNode> ofKind(JsonNode all, String kind) {
        List<JsonNode> found = new ArrayList<>();
        all.forEach(found::add);
        found.removeIf(each -> !each.path("kind").asString().equals(kind));
        return found;
    }

    private JsonNode findings() throws IOException, InterruptedException {
        Path log = asked.installation.logs().resolve("doctor.log");
        Process process = new ProcessBuilder(asked.clientCommand("doctor", "--json"))
                .redirectError(Redirect.appendTo(log.toFile()))
                .start();
        byte[] output = process.getInputStream().readAllBytes();
        Files.write(log, output, StandardOpenOption.APPEND);
        JsonNode findings = new ObjectMapper().readTree(output).path("findings");
        int exitCode = process.waitFor();
        if (!findings.isArray() || findings.isEmpty() != (exitCode == 0)) {
            throw new IOException("doctor has ended with " + exitCode + ": "
                    + Files.readAllLines(log).getLast());
        }
        return findings;
    }
}
