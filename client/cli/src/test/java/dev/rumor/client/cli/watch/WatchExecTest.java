package dev.rumor.client.cli.watch;

import static dev.rumor.client.cli.FakeKeys.LIVE;
import static dev.rumor.client.cli.FakeKeys.set;
import static dev.rumor.client.cli.FakeKeys.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.FakeDaemon;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.Cli;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.client.cli.FakeKeys;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WorkGate;
import dev.rumor.client.cli.files.AccessOptions;
import dev.rumor.client.cli.files.ChangeTarget;
import dev.rumor.client.cli.files.KeyFiles;
import dev.rumor.client.cli.state.InstanceList;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyStateReader;
import dev.rumor.client.cli.state.KeyWrites;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `rumor watch --exec`, `--spread` and `--halt-on-failure`. A watch ends when the fake daemon ends it.
class WatchExecTest {

    private final FakeDaemon daemon = FakeDaemon.start();
    private final FakeKeys keys = new FakeKeys(daemon);

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        daemon.close();
    }

    private Path directory() {
        return home.resolve("conf.d");
    }

    private Path file(String path) {
        return directory().resolve(path);
    }

    /// The output of all runs of the command.
    private Path output() {
        return home.resolve("output");
    }

    /// Runs `rumor watch --exec` for the prefix `nginx/`. The command runs in the directory of the test.
    private Result watch(String command, String... options) {
        List<String> arguments = new ArrayList<>(List.of("watch", "nginx/", "--exec", "cd '" + home + "'; " + command));
        arguments.addAll(List.of(options));
        return Cli.run(daemon, "", arguments.toArray(String[]::new));
    }

    private Result watchAndWrite(String command, String... options) {
        List<String> all = new ArrayList<>(List.of("--write", directory().toString()));
        all.addAll(List.of(options));
        return watch(command, all.toArray(String[]::new));
    }

    @Test
    void theCommandRunsOnceWhenAllFilesOfTheFirstStateAreWritten() {
        keys.onWatch(events -> {
            events.send(set("nginx/a", "1"));
            events.send(set("nginx/b", "2"), LIVE);
        });
        Result result = watchAndWrite("(cat conf.d/a conf.d/b; echo; echo \"$RUMOR_PREFIX\"; echo \"$RUMOR_CHANGED\";"
                + " echo \"$RUMOR_NODE\") >>output");
        assertThat(result).isEqualTo(new Result(0, "", ""));
        assertThat(output()).hasContent("12\nnginx/\nnginx/a\nnginx/b\n" + daemon.address() + "\n");
    }

    @Test
    void theCommandRunsAtTheStartOnlyIfAFileHasChanged() {
        keys.onWatch("nginx/a", "1").onWatch("nginx/a", "1").onWatch("nginx/a", "2");
        for (int k = 0; k < 3; k++) {
            watchAndWrite("cat conf.d/a >>output");
        }
        assertThat(output()).hasContent("12");
    }

    @Test
    void withoutFilesTheCommandAlwaysRunsAtTheStart() {
        keys.onWatch().onWatch();
        watch("echo \"[$RUMOR_CHANGED]\" >>output");
        watch("echo \"[$RUMOR_CHANGED]\" >>output");
        assertThat(output()).hasContent("[]\n[]\n");
    }

    /// The command reports its start through one named pipe, and waits for the other one before it ends.
    @Test
    void changesThatArriveWhileTheCommandRunsLeadToOneMoreRun() throws Exception {
        Path started = namedPipe("started");
        Path end = namedPipe("end");
        keys.onWatch(events -> {
            events.send(state("nginx/a", "1"));
            Files.readString(started);
            events.send(state("nginx/a", "2"));
            events.send(state("nginx/b", "1"));
            events.send(state("nginx/a", "3"));
            events.send(new KeyEvent.Conflict(FakeKeys.value("nginx/a", "2"), FakeKeys.value("nginx/a", "3")));
        });
        ChangeCommand command = new ChangeCommand(
                "cd '" + home + "'; echo $RUMOR_CHANGED >>output; [ -e first ] || { : >first; : >started; cat end; }",
                "nginx/",
                Map.of(),
                ChangeCommand.FIRST_WARNING,
                null);
        try (KeyWatch watch = open()) {
            KeyStateReader reader = KeyStateReader.start(watch, "", conflict -> writeTo(end), state -> {});
            new ChangeApplier(
                            new ChangeTarget.Memory(),
                            Optional.of(command),
                            Optional.empty(),
                            RevertedKeys.RECEIVED,
                            silent())
                    .run(reader, () -> {}, false, new ApplyStatus(() -> 0), new WorkGate(), (state, failure) -> {});
        }
        assertThat(output()).hasContent("nginx/a\nnginx/a nginx/b\n");
    }

    private KeyWatch open() {
        return KeyWatch.open("nginx/", "", List.of(daemon.address()), Duration.ofMinutes(5), message -> {});
    }

    private static Stdio silent() {
        return Stdio.of(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
    }

    private Path namedPipe(String name) throws Exception {
        Path pipe = home.resolve(name);
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        return pipe;
    }

    private static void writeTo(Path pipe) {
        try (OutputStream out = Files.newOutputStream(pipe)) {
            out.write('\n');
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void theNewestStateIsAppliedAfterTheDelay() throws Exception {
        CountDownLatch received = new CountDownLatch(1);
        keys.onWatch(events -> {
            events.send(state("nginx/a", "1"));
            events.send(state("nginx/a", "2"));
            events.send(new KeyEvent.Conflict(FakeKeys.value("nginx/a", "1"), FakeKeys.value("nginx/a", "2")));
        });
        List<String> applied = new ArrayList<>();
        ChangeTarget.Memory target = new ChangeTarget.Memory() {
            @Override
            public boolean prepare(KeyState next) {
                applied.add(new String(next.values().get("nginx/a")));
                return super.prepare(next);
            }
        };
        try (KeyWatch watch = open()) {
            KeyStateReader reader = KeyStateReader.start(watch, "", conflict -> received.countDown(), state -> {});
            new ChangeApplier(target, Optional.empty(), Optional.empty(), RevertedKeys.RECEIVED, silent())
                    .run(
                            reader,
                            () -> {
                                try {
                                    received.await();
                                } catch (InterruptedException e) {
                                    throw new IllegalStateException(e);
                                }
                            },
                            false,
                            new ApplyStatus(() -> 0),
                            new WorkGate(),
                            (state, failure) -> {});
        }
        assertThat(applied).containsExactly("2");
    }

    @Test
    void aFailedCommandRestoresThePreviousFiles() throws IOException {
        Files.createDirectories(directory());
        Files.writeString(file("own"), "0");
        keys.onWatch("nginx/a", "1", "nginx/b", "1").onWatch("nginx/a", "2", "nginx/new", "2", "nginx/own", "2");
        watchAndWrite("true");
        Files.setPosixFilePermissions(file("b"), PosixFilePermissions.fromString("rw-------"));
        assertThat(watchAndWrite("cat conf.d/a conf.d/new conf.d/own >output; exit 3")
                        .err())
                .matches("rumor: change [0-9a-f]{12} failed: the command ended with exit code 3\n");
        assertThat(output()).hasContent("222");
        assertThat(file("a")).hasContent("1");
        assertThat(file("b")).hasContent("1");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file("b"))))
                .isEqualTo("rw-------");
        assertThat(file("new")).doesNotExist();
        assertThat(file("own")).hasContent("0");
    }

    @Test
    void aFailedCommandIsNotRepeatedUntilTheNextChange() {
        keys.onWatch(events -> {
            events.send(state("nginx/a", "1"));
            events.loseConnection();
        });
        keys.onWatch("nginx/a", "1");
        watchAndWrite("echo run >>output; false");
        assertThat(output()).hasContent("run\n");
        assertThat(file("a")).doesNotExist();
    }

    @Test
    void anInterruptedChangeIsUndoneAndThenAppliedAgain() throws IOException {
        keys.onWatch("nginx/a", "1").onWatch("nginx/a", "1");
        watchAndWrite("true");
        try (KeyFiles files = KeyFiles.open(directory(), "nginx/", new AccessOptions(), message -> {})) {
            SortedMap<String, KeyValue> next = new TreeMap<>();
            next.put("nginx/a", FakeKeys.value("nginx/a", "2"));
            next.put("nginx/b", FakeKeys.value("nginx/b", "2"));
            next.put("nginx/c", FakeKeys.value("nginx/c", "2"));
            KeyWrites writes = new KeyWrites(next, Map.of(), Map.of(), Set.of(), List.of(""), Optional.empty());
            files.prepare(KeyState.of(writes, true, "", "", 0));
            files.write();
        }
        assertThat(file("b")).hasContent("2");
        Files.writeString(file("c"), " and a file of the operator");
        watchAndWrite("cat conf.d/* >>output");
        assertThat(output()).hasContent("1 and a file of the operator");
        assertThat(file("b")).doesNotExist();
    }

    @Test
    void aSlowCommandIsReportedWhileItRuns() throws Exception {
        Path end = namedPipe("end");
        List<String> log = new ArrayList<>();
        ChangeCommand command = new ChangeCommand("read x <'" + end + "'", "", Map.of(), Duration.ofMillis(1), null);
        command.run(new TreeSet<>(), line -> {
            log.add(line);
            if (log.size() == 2) {
                writeTo(end);
            }
        });
        assertThat(log.get(0)).contains("still running after 1 ms", "--exec-timeout");
        assertThat(log.get(1)).contains("still running after 2 ms");
    }

    @Test
    void theLastTimeoutFailsTheChange() {
        keys.onWatch("nginx/a", "1");
        Result result =
                watchAndWrite("exec sleep 600", "--exec-timeout=1h", "--retry", "--exec-timeout=50ms", "--retry");
        assertThat(result.err())
                .endsWith("failed: the command did not end within 50 ms (--exec-timeout); next attempt in 1 s\n");
        assertThat(file("a")).doesNotExist();
    }

    @Test
    void aFailedChangeDoesNotExposeThePreviousContent() throws IOException {
        Files.createDirectories(directory());
        Files.setPosixFilePermissions(Files.writeString(file("a"), "0"), PosixFilePermissions.fromString("rw-------"));
        keys.onWatch("nginx/a", "1");
        watchAndWrite("false", "--mode", "644");
        assertThat(file("a")).hasContent("0");
        assertThat(Files.getPosixFilePermissions(file("a"))).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void anOriginalFileThatCannotBeRestoredIsKeptForTheNextStart() throws IOException {
        Files.createDirectories(directory());
        Files.writeString(file("a"), "original");
        keys.onWatch("nginx/a", "1").onWatch("nginx/a", "1");
        Result result = watchAndWrite("ln -sf elsewhere conf.d/a; false");
        Files.delete(file("a"));
        watchAndWrite("false");

        assertThat(file("a")).hasContent("original");
        assertThat(result.code()).isOne();
        assertThat(result.err()).contains("cannot restore " + file("a"));
    }

    @Test
    void aSkippedKeyIsPublishedAndRunsNoCommand() throws IOException {
        Files.createFile(Files.createDirectories(file("a")).resolve("own"));
        publishedId("echo >output");
        assertThat(last(keys.written())).endsWith(" ok, without 1 file that cannot be written");
        assertThat(output()).doesNotExist();
    }

    // --- --halt-on-failure

    /// Applies a state, and returns the id of the change.
    private String publishedId(String command) {
        keys.onWatch("nginx/a", "2");
        watchAndWrite(command, "--halt-on-failure", "1");
        return last(keys.written()).split(" ")[0];
    }

    private static String last(List<KeyChange> written) {
        return new String(written.get(written.size() - 1).value());
    }

    @Test
    void eachHostPublishesItsResult() {
        String change = publishedId("true");
        assertThat(change).matches("[0-9a-f]{12}");
        assertThat(keys.written())
                .containsExactly(KeyChange.set("rumor-watch/nginx/n1", (change + " ok").getBytes())
                        .whileUp(true));
        keys.onWatch("nginx/a", "3");
        watchAndWrite("exit 3", "--halt-on-failure", "1");
        assertThat(last(keys.written())).matches("[0-9a-f]{12} failed: the command ended with exit code 3");
    }

    @Test
    void theResultMentionsKeysThatAreNotValidPaths() {
        keys.onWatch("nginx/../a", "1", "nginx/a", "2");
        watchAndWrite("true", "--halt-on-failure", "1");
        assertThat(last(keys.written())).endsWith(" ok, without 1 key that is no valid path");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2"})
    void aChangeThatHasFailedOnOtherHostsIsNotApplied(int limit, int failures) {
        String change = publishedId("false");
        keys.onList(
                FakeKeys.value("rumor-watch/nginx/n1", change + " failed: this host does not count"),
                FakeKeys.value("rumor-watch/nginx/n2", change + " failed: x"),
                FakeKeys.value("rumor-watch/nginx/n3", (failures == 2 ? change : "000000000000") + " failed: x"),
                FakeKeys.value("rumor-watch/nginx/n4", change + " ok"));
        keys.onWatch("nginx/a", "2");
        Result result = watchAndWrite("true", "--halt-on-failure", String.valueOf(limit));
        if (failures < limit) {
            assertThat(last(keys.written())).isEqualTo(change + " ok");
            assertThat(file("a")).hasContent("2");
        } else {
            String reason = " halted: the change has failed on " + (failures == 2 ? "n2, n3" : "n2");
            assertThat(result.err()).isEqualTo("rumor: change " + change + reason + "\n");
            assertThat(last(keys.written())).isEqualTo(change + reason);
            assertThat(file("a")).doesNotExist();
        }
    }

    @Test
    void theResultsAreReadWhenANodeIsReachableAgain() {
        List<String> log = new ArrayList<>();
        keys.onList(FakeKeys.value("rumor-watch/nginx/n2", "1 failed: x"));
        daemon.onConnect(FakeDaemon.ClientConnection::close);
        HostResults results = new HostResults(
                "nginx/",
                1,
                Duration.ofSeconds(10),
                () -> RumorClient.connect(daemon.address(), Duration.ofMinutes(5)),
                time -> daemon.onConnect(client -> {}),
                log::add);
        assertThat(results.reasonToHalt("1")).contains("the change has failed on n2");
        assertThat(log).singleElement().asString().endsWith("; trying again");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--spread 1s                          | --spread and --halt-on-failure need --write or --exec",
                "--halt-on-failure 1                  | --spread and --halt-on-failure need --write or --exec",
                "--share-output                       | --share-output needs --exec",
                "--service a --exec x --share-output  | --share-output cannot be combined with --service",
                "--exec x --mode 600                  | --mode and --owner need --write",
                "--mode 680                           | --mode: must be an octal number from 400 to 777, not '680'",
                "--owner a:b:c                        | --owner: must be USER, USER:GROUP or :GROUP, not 'a:b:c'",
                "--owner no-such-user                 | --owner: cannot find the user 'no-such-user'",
                "--owner :no-such-group               | --owner: cannot find the group 'no-such-group'",
                "--exec x --json                      | --from and --json cannot be combined with --write and --exec",
                "--exec x --halt-on-failure 0         | --halt-on-failure: must be from 1 to 999999, not '0'",
                "--exec x --halt-on-failure 1         | --halt-on-failure needs a PREFIX that does not include the"
                        + " keys rumor-watch/",
                "rumor-watch/x --exec x --halt-on-failure 1 | --halt-on-failure needs a PREFIX that does not include"
                        + " the keys rumor-watch/",
            })
    void optionsThatExcludeEachOtherAreRefused(String options, String problem) {
        Result result = Cli.run(daemon, "", ("watch " + options).split(" +"));
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).startsWith("rumor: " + problem + "\n");
    }

    @ParameterizedTest
    @CsvSource({"QUOTA", "NOT_READY", "OUTCOME_UNKNOWN"})
    void theNewestResultIsWrittenWhenTheDiskWorksAgain(ErrorCode code) throws InterruptedException {
        Semaphore repaired = new Semaphore(0);
        AtomicBoolean isFaulty = new AtomicBoolean(true);
        BlockingQueue<String> log = new LinkedBlockingQueue<>();
        Supplier<RumorClient> connect = () -> {
            if (isFaulty.get()) {
                throw RumorException.of(code, "the disk is full");
            }
            return RumorClient.connect(daemon.address(), Duration.ofMinutes(5));
        };
        HostResults results = new HostResults(
                "nginx/", 1, Duration.ofSeconds(10), connect, time -> repaired.acquireUninterruptibly(), log::add);
        results.publish("1", "ok");
        results.publish("2", "ok");
        assertThat(log.take()).contains("the disk is full");
        isFaulty.set(false);
        repaired.release();
        assertThat(log.take()).isEqualTo("saved the result of this host");
        assertThat(keys.written()).hasSize(1);
        assertThat(last(keys.written())).isEqualTo("2 ok");
    }

    @Test
    void theReturnToTheLastGoodInstancesStartsTheProgramAgain() throws IOException {
        Semaphore applied = new Semaphore(0);
        KeyStateReader reader = KeyStateReader.start(publish -> {
            for (String address : List.of("127.0.0.1", "127.0.0.2", "127.0.0.1")) {
                publish.accept(KeyState.of(
                        new InstanceList("web/a", List.of(new InstanceList.Line(address, address, 80, address)))));
                applied.acquireUninterruptibly();
            }
        });
        ChangeCommand command = new ChangeCommand(
                "cd '" + home + "'; grep 127.0.0.1 conf.d/a >output",
                "web/",
                Map.of(),
                ChangeCommand.FIRST_WARNING,
                null);
        try (KeyFiles files = KeyFiles.open(directory(), "web/", new AccessOptions(), message -> {})) {
            new ChangeApplier(files, Optional.of(command), Optional.empty(), RevertedKeys.RECEIVED, silent())
                    .run(
                            reader,
                            () -> {},
                            false,
                            new ApplyStatus(() -> 0),
                            new WorkGate(),
                            (state, failure) -> applied.release());
        }
        assertThat(output()).hasContent("127.0.0.1");
    }

    @Test
    void theWaitForTheResultsEndsIfTheTokenNoLongerFits() {
        List<Duration> pauses = new ArrayList<>();
        Supplier<RumorClient> connect = () -> {
            assertThat(pauses).hasSizeLessThan(100);
            throw FakeDaemon.unknownNode();
        };
        HostResults results = new HostResults("nginx/", 1, Duration.ofSeconds(10), connect, pauses::add, line -> {});
        assertThatThrownBy(() -> results.reasonToHalt("1")).hasMessage("the node is not trusted");
        assertThat(pauses).hasSize(30);
    }
}
