package dev.rumor.operator;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A process of `rumor apply` with one job, without a supervisor. Its command `reload` stands for a program.
final class JobHost implements AutoCloseable {

    enum Fault {
        NONE,
        KILLED,
        REVOKED,
        EXPIRED,
        CHANGED_BY_HAND
    }

    static final String JOB = "proxy";

    /// The program notes each configuration that it gets, and refuses bad values. The file `victim` names a process
    /// that dies before the job learns the result.
    private static final String RELOAD = """
        echo $(cd live && grep '' *.conf /dev/null) > loading
        cat loading >> seen
        ! grep -q %s loading && mv loading loaded || exit 1
        if [ -e victim ]; then pid=$(cat victim); rm victim; kill -9 $pid; fi
        """.formatted(Model.BAD);

    private static final String SETTINGS = """
        sources = ["%s", "%s"]
        files = ["*.conf.peb", "*.conf", "./%s"]
        signers = [%s]
        mode = "600"
        reload = "sh reload"
        pause = "10ms"
        """;

    private final Terminal terminal;
    private final Machine machine;
    private final String zone;
    private final Path directory;
    private Program process;
    private Grant grant;
    private Fault fault = Fault.NONE;
    private int edition;

    JobHost(Terminal terminal, Machine machine, String zone) {
        this.terminal = terminal;
        this.machine = machine;
        this.zone = zone;
        directory = terminal.directory().resolve(machine + "-job");
        TextFiles.write(directory.resolve("reload"), RELOAD);
    }

    Machine machine() {
        return machine;
    }

    Program process() {
        return process;
    }

    Grant grant() {
        return grant;
    }

    Fault fault() {
        return fault;
    }

    boolean works() {
        return fault == Fault.NONE;
    }

    void setFault(Fault next) {
        terminal.note(this + ": the fault of the job is now " + next);
        fault = next;
    }

    void grantNewToken(Machine asked) {
        grant = Grant.create(terminal, asked, "reader-" + machine, "get " + Model.APP);
    }

    /// Each edition of the job names another local file, so [#hasLocalFile] shows that the edition is in use.
    void writeJob(Collection<String> signers) {
        edition++;
        TextFiles.write(directory.resolve(localFile()), "edition " + edition);
        String quoted = signers.stream().map(key -> '"' + key + '"').collect(Collectors.joining(", "));
        String settings = SETTINGS.formatted(Site.BASE, Site.prefixOf(zone), localFile(), quoted);
        TextFiles.write(directory.resolve(JOB + ".toml"), settings + "directory = \"live\"\n");
        TextFiles.write(directory.resolve("fresh.toml"), settings + "directory = \"empty\"\n");
    }

    private String localFile() {
        return "edition" + edition + "/note";
    }

    /// The same job on a host that has no files yet.
    String freshJob() {
        return "./" + directory.getFileName() + "/fresh.toml";
    }

    void start() {
        List<String> arguments = new ArrayList<>(List.of("apply", JOB + ".toml", "--token-file=../" + grant.file()));
        arguments.addAll(List.of("--node", machine.address(), "--timeout", TestTimeout.OPTION));
        process = terminal.release().start(directory, Map.of(), arguments);
    }

    void reload() {
        long before = reloads();
        process.signal("HUP");
        await("reload of the job of " + this).until(() -> reloads() > before);
    }

    private long reloads() {
        return process.errorLines().stream()
                .filter(line -> line.contains("SIGHUP"))
                .count();
    }

    void killAtNextReload(Program victim) {
        TextFiles.write(directory.resolve("victim"), String.valueOf(victim.pid()));
    }

    /// Returns whether a reload has taken the victim.
    boolean cancelKill() {
        return !directory.resolve("victim").toFile().delete();
    }

    void editInstalledFile() {
        terminal.note(this + ": edit an installed file");
        TextFiles.write(directory.resolve("live/site.conf"), "edited");
    }

    void editLocalFile() {
        terminal.note(this + ": edit a local file of the job");
        Path file = directory.resolve(localFile());
        TextFiles.write(file, TextFiles.read(file).orElseThrow() + ", edited");
    }

    void openInstalledFile() {
        terminal.note(this + ": let all users read an installed file");
        try {
            Files.setPosixFilePermissions(
                    directory.resolve("live/site.conf"), PosixFilePermissions.fromString("rw-r--r--"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String filesFor(Map<String, String> keys) {
        return Site.render(keys, zone);
    }

    /// The files that come from keys, as `NAME:CONTENT` in the order of their names.
    String files() {
        Path live = directory.resolve("live");
        return TextFiles.namesIn(live).stream()
                .filter(name -> name.endsWith(".conf"))
                .sorted()
                .map(name -> name + ":" + TextFiles.read(live.resolve(name)).orElse(""))
                .collect(Collectors.joining(" "));
    }

    /// The files with which the program runs.
    String loaded() {
        return TextFiles.read(directory.resolve("loaded")).orElse("").strip();
    }

    /// All files that the program has got, also the refused ones.
    List<String> seen() {
        return TextFiles.read(directory.resolve("seen")).orElse("").lines().toList();
    }

    boolean hasLocalFile() {
        return TextFiles.read(directory.resolve("live/note")).equals(TextFiles.read(directory.resolve(localFile())));
    }

    /// Whether `site.conf` exists, and has the mode of the job.
    boolean isPrivate() {
        try {
            return Files.getPosixFilePermissions(directory.resolve("live/site.conf"))
                    .equals(PosixFilePermissions.fromString("rw-------"));
        } catch (IOException missing) {
            return false;
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }

    @Override
    public String toString() {
        return machine.toString();
    }
}
