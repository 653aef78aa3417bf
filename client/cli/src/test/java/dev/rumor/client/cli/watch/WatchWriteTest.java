package dev.rumor.client.cli.watch;

import static dev.rumor.client.cli.FakeKeys.LIVE;
import static dev.rumor.client.cli.FakeKeys.delete;
import static dev.rumor.client.cli.FakeKeys.set;
import static dev.rumor.client.cli.FakeKeys.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.cli.Cli;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.client.cli.FakeKeys;
import dev.rumor.client.cli.files.AccessOptions;
import dev.rumor.client.cli.files.FileAccess;
import dev.rumor.client.cli.files.KeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `rumor watch --write`. A watch ends when the fake daemon ends it.
class WatchWriteTest {

    private static final Result SUCCESS = new Result(0, "", "");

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

    private Result watch() {
        return Cli.run(daemon, "", "watch", "nginx/", "--write", directory().toString());
    }

    /// The visible files in the directory, with their content.
    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory())) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                String path = directory().relativize(each).toString();
                if (!path.startsWith(".rumor-watch/")) {
                    files.put(path, Files.readString(each));
                }
            }
        }
        return files;
    }

    private void writeFile(String path, String content) throws IOException {
        Path file = directory().resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    @Test
    void eachKeyHasAFile() throws IOException {
        keys.onWatch("nginx/a", "1", "nginx/sites/b", "2\n");
        assertThat(watch()).isEqualTo(SUCCESS);
        assertThat(files()).isEqualTo(Map.of("a", "1", "sites/b", "2\n"));
    }

    @Test
    void filesAreDeletedWithTheirKeys() throws IOException {
        keys.onWatch(events -> {
            events.send(state("nginx/a", "1", "nginx/b", "2"));
            events.send(delete("nginx/a"), LIVE);
        });
        assertThat(watch()).isEqualTo(SUCCESS);
        assertThat(files()).isEqualTo(Map.of("b", "2"));
    }

    @Test
    void filesOfKeysThatWereDeletedInTheMeantimeAreDeletedAtTheStart() throws IOException {
        writeFile("own", "0");
        keys.onWatch("nginx/a", "1", "nginx/b", "2").onWatch("nginx/b", "2");
        watch();
        assertThat(watch()).isEqualTo(SUCCESS);
        assertThat(files()).isEqualTo(Map.of("b", "2", "own", "0"));
    }

    @Test
    void onlyFilesWithAnotherContentAreWritten() throws IOException {
        keys.onWatch("nginx/a", "1", "nginx/b", "1").onWatch("nginx/a", "1", "nginx/b", "2");
        watch();
        Object a = inode("a");
        Object b = inode("b");
        watch();
        assertThat(inode("a")).isEqualTo(a);
        assertThat(inode("b")).isNotEqualTo(b);
    }

    private Object inode(String path) throws IOException {
        return Files.readAttributes(directory().resolve(path), BasicFileAttributes.class)
                .fileKey();
    }

    @Test
    void anExistingFileKeepsItsPermissions() throws IOException {
        writeFile("a", "0");
        Files.setPosixFilePermissions(directory().resolve("a"), PosixFilePermissions.fromString("rwxr-x---"));
        keys.onWatch("nginx/a", "1");
        watch();
        assertThat(files()).isEqualTo(Map.of("a", "1"));
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(directory().resolve("a"))))
                .isEqualTo("rwxr-x---");
    }

    @Test
    void aFileCanBecomeADirectoryAndBack() throws IOException {
        keys.onWatch("nginx/a", "1").onWatch("nginx/a/b/c", "2").onWatch("nginx/a", "3");
        watch();
        assertThat(watch()).isEqualTo(SUCCESS);
        assertThat(files()).isEqualTo(Map.of("a/b/c", "2"));
        assertThat(watch()).isEqualTo(SUCCESS);
        assertThat(files()).isEqualTo(Map.of("a", "3"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "nginx/../x         | the path '../x' contains '..'",
                "nginx/a/./b        | the path 'a/./b' contains '.'",
                "nginx//etc/x       | the path '/etc/x' begins with '/'; does the prefix need a '/' at its end?",
                "nginx/a/           | the path 'a/' has an empty part",
                "nginx/             | the key has no name after the prefix",
                "nginx/good/x       | 'good' is a file, so it cannot be a directory too",
                "nginx/.rumor-watch | names that begin with .rumor-watch are reserved",
            })
    void keysThatAreNotValidPathsAreRefused(String key, String reason) throws IOException {
        keys.onWatch(events -> {
            events.send(state("nginx/good", "1", key, "2"));
            events.send(state("nginx/good", "3"));
        });
        assertThat(watch())
                .isEqualTo(new Result(0, "", "rumor: cannot write the key '" + key + "' to a file: " + reason + "\n"));
        assertThat(files()).isEqualTo(Map.of("good", "3"));
        try (Stream<Path> siblings = Files.list(home)) {
            assertThat(siblings).containsExactly(directory());
        }
    }

    @Test
    void symbolicLinksAreNotFollowed() throws IOException {
        Path outside = Files.createDirectory(home.resolve("outside"));
        Files.writeString(outside.resolve("a"), "0");
        Files.createDirectories(directory());
        Files.createSymbolicLink(directory().resolve("link"), outside);
        Files.createSymbolicLink(directory().resolve("file"), outside.resolve("a"));
        for (String path : new String[] {"link/a", "file"}) {
            keys.onWatch("nginx/" + path, "1", "nginx/other", "2");
            Path link = directory().resolve(path.replace("/a", ""));
            assertThat(watch().err()).contains("cannot write " + link + ": it is a symbolic link\n");
        }
        assertThat(outside.resolve("a")).hasContent("0");
        assertThat(directory().resolve("other")).hasContent("2");
    }

    @Test
    void aFileThatCannotBeWrittenDoesNotBlockOtherKeys() throws IOException {
        writeFile("z/own", "0");
        keys.onWatch("nginx/a", "1").onWatch("nginx/a", "2", "nginx/b", "2", "nginx/z", "2");
        watch();
        assertThat(watch().err())
                .isEqualTo("rumor: skipped the key 'nginx/z': cannot write "
                        + directory().resolve("z") + ": it is a directory\n");
        assertThat(files()).isEqualTo(Map.of("a", "2", "b", "2", "z/own", "0"));
    }

    @Test
    void filesRemainWhileTheConnectionIsLost() throws IOException {
        keys.onWatch(events -> {
            events.send(state("nginx/a", "1"));
            events.loseConnection();
        });
        keys.onWatch(events -> events.send());
        assertThat(watch().code()).isZero();
        assertThat(files()).isEqualTo(Map.of("a", "1"));
    }

    @Test
    void filesRemainIfANodeWithOtherDataHasNoKeysAtTheStart() throws IOException {
        keys.onWatch("nginx/a", "1").onWatch().onWatch(events -> {
            events.send(state("nginx/a", "1"));
            events.send(delete("nginx/a"), LIVE);
        });
        watch();
        assertThat(watch().err()).contains("it may have lost its data; the files remain");
        assertThat(files()).isEqualTo(Map.of("a", "1"));
        watch();
        assertThat(files()).isEmpty();
    }

    @Test
    void aResetWithoutValuesDeletesTheFilesUnlessTheNodeHasLostItsData() throws IOException {
        keys.onWatch("nginx/a", "1");
        watch();
        for (String origin : List.of("n1~00000b", "n1~00000a")) {
            keys.onWatch(events -> {
                events.send(set("nginx/a", "1"), new KeyEvent.Live("rumor/n1~00000a/000000000001/0000000"));
                events.send(new KeyEvent.Reset(), new KeyEvent.Live("rumor/" + origin + "/000000000002/0000000"));
            });
            Result result = watch();
            assertThat(result.code()).isZero();
            assertThat(result.err()).matches(origin.endsWith("b") ? ".*may have lost its data.*\n" : "");
            assertThat(files()).isEqualTo(origin.endsWith("b") ? Map.of("a", "1") : Map.of());
        }
    }

    @Test
    void aKeyThatWasDeletedBeforeTheFirstStateWasCompleteHasNoFile() throws IOException {
        keys.onWatch(events -> {
            events.send(set("nginx/a", "1"));
            events.loseConnection();
        });
        keys.onWatch("nginx/b", "2");
        assertThat(watch().code()).isZero();
        assertThat(files()).isEqualTo(Map.of("b", "2"));
    }

    @Test
    void filesRemainIfTheNodeHasReturnedToAnOlderState() throws IOException {
        keys.onWatch(
                events -> events.send(set("nginx/a", "1"), new KeyEvent.Live("rumor/n1~00000a/000000000002/0000000")));
        keys.onWatch(events -> events.send(new KeyEvent.Live("rumor/n1~00000a/000000000001/0000000")));
        watch();
        assertThat(watch().err()).contains("it may have lost its data");
        assertThat(files()).isEqualTo(Map.of("a", "1"));
    }

    private void apply(String... state) {
        keys.onWatch(state);
        assertThat(watch()).isEqualTo(SUCCESS);
    }

    private String permissions(String path) throws IOException {
        return PosixFilePermissions.toString(
                Files.getPosixFilePermissions(directory().resolve(path)));
    }

    @Test
    void privateFilesAndDirectoriesReturnAsPrivateAfterRestarts() throws IOException {
        apply("nginx/a/b =#c", "1");
        Files.setAttribute(directory().resolve("a"), "unix:mode", 0710);
        Files.setAttribute(directory().resolve("a/b =#c"), "unix:mode", 0400);
        apply("nginx/a", "2");
        apply("nginx/a/b =#c", "3");
        assertThat(permissions("a")).isEqualTo("rwx--x---");
        assertThat(permissions("a/b =#c")).isEqualTo("r--------");
    }

    @Test
    void theModeAndOwnerApplyToNewAndUnchangedFiles() throws IOException {
        apply("nginx/a", "1");
        FileAccess own = FileAccess.of(home);
        // Only root can give files away.
        int user = own.user() == 0 ? 1234 : own.user();
        int group = own.user() == 0 ? 5678 : own.group();
        keys.onWatch("nginx/a", "1", "nginx/b", "2");
        String owner = "--owner=" + user + ":" + group;
        assertThat(Cli.run(daemon, "", "watch", "nginx/", "--write=" + directory(), "--mode=0660", owner))
                .isEqualTo(SUCCESS);
        for (String path : List.of("a", "b")) {
            assertThat(permissions(path)).isEqualTo("rw-rw----");
            assertThat(Files.readAttributes(directory().resolve(path), "unix:uid,gid"))
                    .isEqualTo(Map.of("uid", user, "gid", group));
        }
    }

    @Test
    void filesThatOtherProgramsHaveWrittenAreNotDeleted() throws IOException {
        writeFile("equal", "1");
        apply("nginx/equal", "1", "nginx/edited", "1", "nginx/plain", "1");
        writeFile("edited", "mine");
        keys.onWatch("nginx/other", "2");
        assertThat(watch().err()).contains("did not delete " + directory().resolve("edited"));
        assertThat(files()).isEqualTo(Map.of("equal", "1", "edited", "mine", "other", "2"));
    }

    @Test
    void anInterruptedChangeOfRelease02IsUndone() throws IOException {
        writeFile(".rumor-watch/last-good", "nginx/\nincomplete\ngood MQ== a\nreplaced - new\nreplaced MA== own");
        for (String path : List.of("a", "new", "own")) {
            writeFile(path, "2");
        }
        apply("nginx/a", "1");
        assertThat(files()).isEqualTo(Map.of("a", "1", "own", "0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nginx/\ncomplete\ngood", "nginx/\ncomplete\ngood ? a"})
    void aDamagedStateIsReported(String state) throws IOException {
        writeFile(".rumor-watch/last-good", state);
        keys.onWatch("nginx/a", "1");
        assertThat(watch().err()).startsWith("rumor: the saved state of the watcher is damaged: delete ");
    }

    @Test
    void theWatcherFollowsALinkToANewRelease() throws Exception {
        Files.createSymbolicLink(directory(), Files.createDirectory(home.resolve("r1")));
        Files.createDirectory(home.resolve("r2"));
        Path moved = home.resolve("moved");
        assertThat(new ProcessBuilder("mkfifo", moved.toString()).start().waitFor())
                .isZero();
        String command = "cd '" + home + "'; [ -e r2/a ] || { rm conf.d; ln -s r2 conf.d; : >moved; }";
        keys.onWatch(events -> {
            events.send(state("nginx/a", "1"));
            Files.readString(moved);
            events.send(set("nginx/a", "2"), LIVE);
        });

        assertThat(Cli.run(daemon, "", "watch", "nginx/", "--write=" + directory(), "--exec=" + command)
                        .err())
                .containsSubsequence("failed: " + directory() + " has become another directory", "continuing there");
        assertThat(home.resolve("r1/a")).doesNotExist();
        assertThat(home.resolve("r2/a")).hasContent("2");
    }

    @Test
    void aDirectoryBelongsToOnePrefix() {
        keys.onWatch("nginx/a", "1").onWatch("apache/a", "1");
        watch();
        Result other =
                Cli.run(daemon, "", "watch", "apache/", "--write", directory().toString());
        assertThat(other)
                .isEqualTo(new Result(
                        1,
                        "",
                        "rumor: " + directory() + " contains the files of the keys 'nginx/': use another directory, or"
                                + " delete " + directory().resolve(".rumor-watch") + " to keep these files\n"));
    }

    @Test
    void aDirectoryThatCannotBeCreatedIsReported() throws IOException {
        Files.createFile(directory());
        keys.onWatch("nginx/a", "1");
        assertThat(watch())
                .isEqualTo(new Result(1, "", "rumor: cannot write " + directory() + ": it is not a directory\n"));
    }

    @Test
    void twoWatchesCannotWriteToOneDirectory() throws IOException {
        keys.onWatch("nginx/a", "1");
        try (KeyFiles files = KeyFiles.open(directory(), "nginx/", new AccessOptions(), message -> {})) {
            assertThat(files.isUncertain()).isFalse();
            assertThat(watch())
                    .isEqualTo(new Result(1, "", "rumor: another rumor watch is writing to " + directory() + "\n"));
        }
    }
}
