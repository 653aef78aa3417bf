package dev.rumor.servicefiles;

import dev.rumor.api.FileProblem;
import dev.rumor.api.NodeApi;
import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.Services;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.TerminalText;
import dev.rumor.consul.definitions.AgentSettings;
import dev.rumor.consul.syntax.JsonFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Registers the services of the files in a directory, and follows the changes of the files.
///
/// It polls, because the system reports no event when the target of a symbolic link changes, as in a Kubernetes
/// ConfigMap. After [#follow], only one thread uses the state.
@NullMarked
public final class ServiceDirectory implements AutoCloseable {

    private static final String FILE = "the service file ";
    private static final String FILES = "the service files in ";
    private static final int MAX_FILES = 1024;
    private static final long MAX_BYTES = 8 << 20;
    private static final long POLL_MILLIS = 1000;

    /// An editor can remove a file or leave it empty for a moment while it saves.
    private static final long SETTLE_MILLIS = 200;

    private record Daemon(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    /// The result of the last load, and the [#fingerprint()] of its files.
    private record Loaded(List<String> fingerprint, List<FileProblem> problems) {}

    private final Path directory;
    private final Logger log;
    private final Semaphore reloads = new Semaphore(0);
    private final AtomicReference<CompletableFuture<List<String>>> nextLoad =
            new AtomicReference<>(new CompletableFuture<>());
    private volatile boolean isClosed;
    private volatile Loaded lastLoad = new Loaded(List.of(), List.of());

    /// The files that the node has accepted.
    private Map<Path, ServiceFile> accepted = Map.of();

    private List<Path> listed = List.of();
    private List<String> ignoredSettings = List.of();

    /// Whether the node has once accepted all files. Until then, it can have stored instances whose file is unknown.
    private boolean isComplete;

    /// @throws IOException if a file is invalid. The daemon must not start then: it does not know which of its
    ///     stored instances came from this file
    public ServiceDirectory(Path directory, Logger log) throws IOException {
        this.directory = directory;
        this.log = log;
        Map<Path, ServiceFile> files = new TreeMap<>();
        for (Path file : Files.notExists(directory) ? List.<Path>of() : list(directory)) {
            try {
                files.put(file, ServiceFile.read(file, files.values()));
            } catch (IOException failed) {
                // Valid files that do not fit must not stop the daemon. The first load reports them.
                if (!(failed.getCause() instanceof JsonFields.TooLargeException)) {
                    throw failed;
                }
            }
        }
        ServiceFile.merge(files);
    }

    public static Services servicesOf(NodeApi node) {
        return node.open(new Daemon(Rights.ALL, true, "service files"), Duration.ofMinutes(1))
                .services();
    }

    public void follow(Services services) {
        Thread.ofPlatform().name("rumor-service-files").daemon().start(() -> {
            try {
                poll(services);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } finally {
                nextLoad.get().complete(List.of("the daemon is stopping"));
            }
        });
    }

    /// Reads the files even if they seem unchanged.
    ///
    /// @return the errors of the files that were not loaded
    public CompletableFuture<List<String>> reload() {
        CompletableFuture<List<String>> errors = nextLoad.get().copy();
        reloads.release();
        return errors;
    }

    /// The files that are not loaded, or will not be. Any thread can call this method, which waits for the disk.
    public List<FileProblem> problems() {
        Loaded last = lastLoad;
        return last.fingerprint().equals(fingerprint()) ? last.problems() : check(directory);
    }

    /// Reads the files without loading them.
    public static List<FileProblem> check(Path directory) {
        List<FileProblem> problems = new ArrayList<>();
        Map<Path, ServiceFile> files = new TreeMap<>();
        try {
            for (Path file : list(directory)) {
                problems.addAll(FileProblem.find(
                        FILE + file, () -> files.put(file, ServiceFile.read(file, files.values()))));
            }
            ServiceFile.merge(files);
        } catch (IOException failed) {
            problems.add(FileProblem.of(FILES + directory, failed));
        }
        return problems;
    }

    private void poll(Services services) throws InterruptedException {
        List<String> loaded = List.of();
        List<String> previous = List.of();
        boolean isRequested = true;
        while (!isClosed) {
            List<String> current = fingerprint();
            if (isRequested || !current.equals(loaded) && current.equals(previous)) {
                reloads.drainPermits();
                nextLoad.getAndSet(new CompletableFuture<>()).complete(load(services, isRequested));
                loaded = current;
            }
            previous = current;
            long pause = current.equals(loaded) ? POLL_MILLIS : SETTLE_MILLIS;
            isRequested = reloads.tryAcquire(pause, TimeUnit.MILLISECONDS);
        }
    }

    private List<String> fingerprint() {
        try {
            return list(directory).stream().map(ServiceDirectory::fingerprint).toList();
        } catch (IOException unreadable) {
            return List.of(unreadable.toString());
        }
    }

    private static String fingerprint(Path file) {
        try {
            BasicFileAttributes stat = Files.readAttributes(file, BasicFileAttributes.class);
            return List.of(file, stat.size(), stat.lastModifiedTime(), Files.isReadable(file)) + " " + stat.fileKey();
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    /// Like Consul, skips subdirectories and sorts by name.
    static List<Path> list(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> entries = Files.list(directory)) {
            files = entries.filter(ServiceFile::hasMatchingName)
                    .filter(each -> !Files.isDirectory(each))
                    .limit(MAX_FILES + 1)
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException failed) {
            throw new IOException("--services-dir " + directory + " is not a readable directory", failed);
        }
        if (files.size() > MAX_FILES
                || files.stream().mapToLong(each -> each.toFile().length()).sum() > MAX_BYTES) {
            throw new IOException("--services-dir " + directory + " is too large: the limits are " + MAX_FILES
                    + " files and " + MAX_BYTES + " bytes");
        }
        return files;
    }

    private Map<Path, ServiceFile> read(List<FileProblem> errors, boolean isRequested) throws IOException {
        listed = list(directory);
        Map<Path, ServiceFile> files = new TreeMap<>();
        for (Path file : listed) {
            try {
                ServiceFile content = ServiceFile.read(file, files.values());
                if (!isRequested) {
                    refuseEmptied(file, content);
                }
                files.put(file, content);
            } catch (IOException invalid) {
                errors.add(FileProblem.of(FILE + file, invalid)
                        .withReason(invalid.getMessage() + "; its previous services remain"));
                Optional.ofNullable(accepted.get(file)).ifPresent(kept -> files.put(file, kept));
            }
        }
        return files;
    }

    /// A shell empties the file before its generator starts, and leaves it empty if the generator fails.
    private void refuseEmptied(Path file, ServiceFile content) throws IOException {
        if (ServiceFile.EMPTY.equals(content)
                && !accepted.getOrDefault(file, content).equals(content)) {
            throw new IOException(TerminalText.escape(
                    FILE + file + " has become empty; if you intend this, delete it, or send SIGHUP"));
        }
    }

    /// Logs and returns the errors.
    ///
    /// @param isRequested whether the operator has said that the files are complete
    List<String> load(Services services, boolean isRequested) {
        List<String> fingerprint = fingerprint();
        List<FileProblem> errors = new ArrayList<>();
        try {
            Map<Path, ServiceFile> files = read(errors, isRequested);
            try {
                publish(services, files);
            } catch (IOException refused) {
                publishEach(services, files)
                        .forEach((file, e) -> errors.add(FileProblem.of(FILE + file, e)
                                .withReason("cannot load " + FILE + file + ": " + e.getMessage()
                                        + "; its previous services remain")));
            }
            warnOfSettings(ServiceFile.merge(accepted).settings());
        } catch (IOException failed) {
            errors.add(FileProblem.of(FILES + directory, failed)
                    .withReason(
                            "no service file was loaded: " + failed.getMessage() + "; the previous services remain"));
        }
        services.stopScripts(scriptsWithoutFile());
        lastLoad = new Loaded(fingerprint, errors);
        List<String> reasons = errors.stream().map(FileProblem::reason).toList();
        if (!isClosed) {
            reasons.forEach(log::warn);
        }
        return reasons;
    }

    /// Applies one group of files at a time, so that a refused file does not block the others. Deleted files are
    /// first, because another file may now use their ids.
    private Map<Path, IOException> publishEach(Services services, Map<Path, ServiceFile> files) {
        Stream<Path> deleted = accepted.keySet().stream().filter(file -> !files.containsKey(file));
        Map<Path, IOException> refused = tryEach(
                services, Stream.concat(deleted, files.keySet().stream()).toList(), files);
        // A file can depend on a later one, for example on the removal of an id.
        return tryEach(services, refused.keySet(), files);
    }

    /// Returns the refused files.
    private Map<Path, IOException> tryEach(Services services, Collection<Path> order, Map<Path, ServiceFile> files) {
        Map<Path, IOException> refused = new LinkedHashMap<>();
        ServiceFileLinks links = new ServiceFileLinks(files, accepted.values());
        for (Path file : order) {
            Map<Path, ServiceFile> next = new TreeMap<>(accepted);
            links.group(file).forEach(each -> next.compute(each, (_, _) -> files.get(each)));
            try {
                if (!next.equals(accepted)) {
                    publish(services, next);
                }
            } catch (IOException e) {
                refused.put(file, e);
            }
        }
        return refused;
    }

    /// The services of a deleted file remain if the whole directory is missing, or if another file refers to them.
    private Set<List<String>> scriptsWithoutFile() {
        Set<List<String>> missing = new HashSet<>();
        Set<List<String>> present = new HashSet<>();
        accepted.forEach((file, content) -> (Files.exists(file) ? present : missing).addAll(content.scripts()));
        missing.removeAll(present);
        return missing;
    }

    private void warnOfSettings(List<String> settings) {
        if (!settings.isEmpty() && !settings.equals(ignoredSettings)) {
            log.warn(
                    "ignoring the settings of the Consul agent in {}: {}; 'rumor consul check' translates them",
                    directory,
                    AgentSettings.describe(settings));
        }
        ignoredSettings = settings;
    }

    private void publish(Services services, Map<Path, ServiceFile> files) throws IOException {
        ServiceFile all = ServiceFile.merge(files);
        boolean coversAll = isComplete || files.keySet().containsAll(listed);
        try {
            services.replaceFromFiles(all.services(), all.checks(), coversAll).join();
        } catch (CompletionException refused) {
            throw new IOException(NodeException.of(refused).getMessage(), refused);
        }
        accepted = files;
        isComplete = coversAll;
        log.info(
                "service files in {}: {}, instances: {}",
                directory,
                files.size(),
                all.services().size());
    }

    @Override
    public void close() {
        isClosed = true;
        reloads.release();
    }
}
