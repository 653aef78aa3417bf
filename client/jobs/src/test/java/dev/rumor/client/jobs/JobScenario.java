package dev.rumor.client.jobs;

import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.LocalHost;
import dev.rumor.client.RecordId;
import dev.rumor.client.cli.files.FileSet;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyStateBuilder;
import dev.rumor.client.cli.watch.CommandGate;
import dev.rumor.client.internal.Contents;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// Runs a job with real files and commands, and without a node. `check` refuses the text `invalid`, `reload` refuses
/// `taken`, and `crash` makes all later reloads fail.
abstract class JobScenario {
    static final LocalHost HOST = new LocalHost("n1", Map.of("zone", "a"));
    static final String TEMPLATE = "{{ key('v') }}{% for i in service('web') %} {{ i.id }}{% endfor %}";

    final List<String> log = new ArrayList<>();
    final SortedMap<String, Instance> instances = new TreeMap<>();
    String settings = "";
    Reloads reloads = Reloads.UNOBSERVED;
    JobUpdater.Outcome outcome;
    InterruptedReloads interruptions;
    final List<Runnable> timers = new ArrayList<>();

    @TempDir
    Path home;

    private final List<KeyState> states = new ArrayList<>();
    private final KeyStateBuilder builder = new KeyStateBuilder("", conflict -> {}, states::add);
    private int writes;
    private FileSet files;
    private JobUpdater updater;

    Job job() throws IOException {
        Path file = Files.writeString(home.resolve("job.toml"), settings + """

                sources = ["base/", "zone/{zone}/", "service:web"]
                directory = "files"
                check = 'cd "$RUMOR_DIRECTORY"; ! grep -s $(cat ../refused 2>&- || echo invalid) * | grep .'
                reload = '''
                cd "$RUMOR_DIRECTORY"; echo $(grep -sh "" *) >>../reloads
                [ ! -e ../down ] && ! grep -qs taken * && { ! grep -qs crash * || : >../down; }'''
                """);
        return new JobFile(file, true).parse("job", Map.of());
    }

    /// @param value null to delete the key
    void write(String key, String value, KeyAttributes attributes) {
        writes++;
        byte[] bytes = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
        builder.handle(new KeyEvent.Changed(new Contents.OfKeyValue(
                        key,
                        bytes,
                        new RecordId("n1~k3f9x2", writes),
                        Instant.ofEpochSecond(writes),
                        Optional.empty(),
                        false,
                        attributes)
                .result()));
    }

    /// Shows an earlier write again.
    void show(KeyValue stable) {
        builder.handle(new KeyEvent.Changed(stable));
    }

    void set(String key, String value) {
        write(key, value, KeyAttributes.NONE);
    }

    void stage(String key, String value) {
        write(key, value, KeyAttributes.NONE.withRollout("r1"));
    }

    void add(String... ids) {
        Stream.of(ids).map(id -> instance(id, "10.0.0.1")).forEach(each -> instances.put(each.key(), each));
    }

    static Instance instance(String id, String address) {
        return new Instance(
                Map.of("service", "web", "member", "n2", "id", id, "address", address),
                80,
                1,
                List.of("t"),
                Map.of("m", "1"),
                Map.of("zone", "b"));
    }

    void startWithTemplate() throws IOException {
        settings += "files = ['*.peb']\n";
        set("base/f.peb", TEMPLATE);
        set("base/v", "1");
        add("a");
        update();
    }

    KeyState state() {
        builder.handle(new KeyEvent.Live(""));
        return states.get(states.size() - 1);
    }

    /// Returns the reason of a failure, or an empty text.
    String update() throws IOException {
        if (files == null) {
            Job job = job();
            files = new FileSet(job.target().layout(file("")), "job", log::add);
            interruptions = new InterruptedReloads(home.resolve("begun"), job, timers::add, log::add);
            updater = new JobUpdater(
                    new Layers(job, HOST), files, Map.of(), nanos -> true, reloads, interruptions, log::add);
        }
        outcome = updater.update(state(), new TreeMap<>(instances), false);
        return outcome.failure().map(CommandGate.Failure::reason).orElse("");
    }

    /// The next update starts the job again.
    @AfterEach
    void stop() throws IOException {
        if (files != null) {
            files.close();
            files = null;
        }
    }

    Path file(String path) {
        return home.resolve("files").resolve(path);
    }

    /// The contents that each reload has found.
    List<String> reloads() throws IOException {
        return Files.readAllLines(home.resolve("reloads"));
    }
}
