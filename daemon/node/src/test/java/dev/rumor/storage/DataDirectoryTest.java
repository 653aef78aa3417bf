package dev.rumor.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Event;
import dev.rumor.storage.log.Block;
import dev.rumor.storage.log.DiskStore;
import dev.rumor.storage.log.FaultyDisk;
import dev.rumor.storage.log.Segment;
import dev.rumor.storage.log.Store;
import dev.rumor.storage.log.TestRuns;
import dev.rumor.storage.log.TestStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
    @TempDir
    private Path temporary;

    private Path path;

    @BeforeEach
    void setPath() {
        path = temporary.resolve("rumor").resolve("web-1");
    }

    @Test
    void theDirectoryKeepsTheNameOfItsFirstNode() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path, "web-1")) {
            assertThat(directory.name()).isEqualTo("web-1");
        }
        try (DataDirectory directory = DataDirectory.open(path, "another")) {
            assertThat(directory.name()).isEqualTo("web-1");
        }
    }

    @Test
    void onlyTheOwnerCanReadTheFiles() throws IOException {
        DataDirectory directory = DataDirectory.open(path, "web-1");
        DiskStore store = TestStore.create(directory, 1 << 20, event -> {}, Runnable::run);
        store.open(1);
        store.close();
        assertThat(permissions(path)).isEqualTo("rwx------");
        try (var files = Files.list(path)) {
            assertThat(files)
                    .hasSize(4)
                    .allSatisfy(file ->
                            assertThat(permissions(file)).as(file.toString()).isEqualTo("rw-------"));
        }
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void aDirectoryCanBeOpenedOnlyOnce() throws IOException {
        try (DataDirectory directory = DataDirectory.open(path, "web-1")) {
            assertThatThrownBy(() -> DataDirectory.open(path, "web-1"))
                    .isInstanceOf(IOException.class)
                    .hasMessage("the data directory " + path + " is already open in this process");
            assertThat(directory.name()).isEqualTo("web-1");
        }
        DataDirectory.open(path, "web-1").close();
    }

    @Test
    void fileSystemErrorsAreReportedInPlainEnglish() {
        assertThat(DataDirectory.reason(new AccessDeniedException("/data"))).isEqualTo("permission denied");
        assertThat(DataDirectory.reason(new FileAlreadyExistsException("/data")))
                .isEqualTo("it is a file");
        assertThat(DataDirectory.reason(new FileSystemException("/data", null, "Read-only file system")))
                .isEqualTo("Read-only file system");
    }

    @Test
    void concurrentStartsCanCreateTheSameParentDirectory() throws Exception {
        List<Callable<String>> starts = new ArrayList<>();
        for (int k = 0; k < 32; k++) {
            String name = "n" + k;
            starts.add(() -> {
                try (DataDirectory directory =
                        DataDirectory.open(temporary.resolve("a/b/c").resolve(name), name)) {
                    return directory.name();
                }
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(starts.size())) {
            for (Future<String> each : threads.invokeAll(starts)) {
                assertThat(each.get()).startsWith("n");
            }
        }
    }

    @Test
    void theErrorNamesTheProcessThatUsesTheDirectory() throws Exception {
        DataDirectory.open(path, "web-1").close();
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        DirectoryLocker.class.getName(),
                        path.toString())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(other.inputReader().readLine()).isEqualTo("open");
            assertThatThrownBy(() -> DataDirectory.open(path, "web-1"))
                    .hasMessage("the data directory " + path + " is in use by another process, pid " + other.pid());
        } finally {
            other.destroyForcibly().waitFor();
        }
        DataDirectory.open(path, "web-1").close();
    }

    /// A program that keeps a data directory open until it is killed.
    static final class DirectoryLocker {
        private DirectoryLocker() {}

        public static void main(String[] arguments) throws IOException {
            DataDirectory directory = DataDirectory.open(Path.of(arguments[0]), "other");
            IO.println("open");
            int input = System.in.read();
            directory.close();
            System.exit(input);
        }
    }

    @Test
    void aLockThatIsASymbolicLinkIsRefused() throws IOException {
        Path target = Files.writeString(temporary.resolve("other"), "precious");
        Files.createDirectories(path);
        Files.createSymbolicLink(path.resolve("lock"), target);
        assertThatThrownBy(() -> DataDirectory.open(path, "web-1"))
                .isInstanceOf(IOException.class)
                .hasMessage("the data directory " + path + " has a 'lock' that is a symbolic link: remove it");
        assertThat(target).hasContent("precious");
    }

    @Test
    void aNewerFormatIsRefused() throws IOException {
        DataDirectory.open(path, "web-1").close();
        Files.writeString(path.resolve("node"), "format=10\nname=web-1\n");
        assertThatThrownBy(() -> DataDirectory.open(path, "web-1"))
                .isInstanceOf(IOException.class)
                .hasMessage("the data directory " + path
                        + " was written by a newer version of Rumor: it has format 10, and this version "
                        + "supports up to 8");
    }

    @Test
    void aLogOfAnotherFormatIsRefused() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        try (TestStore store = TestStore.create(disk)) {
            store.appendAndWait(TestRuns.run(TestRuns.A, 1, 1));
        }
        String name = disk.segmentNames().getFirst();
        byte[] bytes = disk.bytes(name);
        bytes[11] = Segment.FORMAT_VERSION + 1;
        ByteBuffer header = ByteBuffer.wrap(bytes);
        header.putInt(44, Block.checksum(header.slice(0, 44)));
        disk.replace(name, bytes);
        assertThatThrownBy(() -> TestStore.open(disk))
                .hasMessage("the record log cannot be opened: it was written by another version of Rumor: " + name
                        + " has format 3, and this version supports only format 2");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theErrorNamesTheMissingParentDirectory() {
        Path nowhere = Path.of("/proc/nothing/b");
        assertThatThrownBy(() -> DataDirectory.open(nowhere, "web-1"))
                .hasMessage("the data directory /proc/nothing/b cannot be used: there is no /proc/nothing");
    }

    @Test
    void aDirectoryWithOtherFilesIsRefused() throws IOException {
        Files.createDirectories(path);
        Files.writeString(path.resolve("thesis.tex"), "");
        assertThatThrownBy(() -> DataDirectory.open(path, "web-1"))
                .hasMessage("the data directory " + path
                        + " was not created by Rumor: it contains 'thesis.tex', but no file 'node'; use "
                        + "an empty directory");
        Files.delete(path.resolve("thesis.tex"));
        DataDirectory.open(path, "web-1").close();
    }

    @Test
    void aFileIsRefused() throws IOException {
        Files.createDirectories(path.getParent());
        Files.writeString(path, "");
        assertThatThrownBy(() -> DataDirectory.open(path, "web-1"))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("the data directory " + path + " cannot be used: ");
    }

    @Test
    void aStoreRemembersItsOrigin() throws Exception {
        LinkedBlockingQueue<Event> events = new LinkedBlockingQueue<>();
        try (Store store = TestStore.create(DataDirectory.open(path, "web-1"), 1 << 20, events::add, Runnable::run)) {
            store.open(1);
            store.openOrigin(TestRuns.A);
            assertThat(events.take()).isEqualTo(new Event.OriginOpened());
        }
        try (Store store = TestStore.create(DataDirectory.open(path, "web-1"), 1 << 20, events::add, Runnable::run)) {
            assertThat(store.open(2).origin()).contains(TestRuns.A);
            assertThat(List.copyOf(events)).isEmpty();
        }
    }
}
