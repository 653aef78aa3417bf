package dev.rumor.operator;

import dev.rumor.operator.Machine.Credentials;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The machines of production, and a spare one for restore drills.
final class Fleet implements AutoCloseable {

    static final String SPARE = "spare";

    private final Terminal terminal;
    private final Credentials credentials;
    private final List<Machine> machines = new ArrayList<>();

    /// Reserves a port on which nothing listens.
    private final Socket deadSeed = new Socket();

    private Machine spare;
    private int restores;
    private String dataDir = "production";

    Fleet(Terminal terminal, List<String> names) throws IOException {
        this.terminal = terminal;
        credentials = createCredentials();
        names.forEach(name -> machines.add(new Machine(terminal, name, credentials)));
        deadSeed.bind(new InetSocketAddress("127.0.0.1", 0));
    }

    private Credentials createCredentials() {
        Path directory = terminal.directory();
        String secret = terminal.runLocally("secret");
        TextFiles.write(directory.resolve("secret"), secret);
        String token = "token --secret-file=secret --access-file=access ";
        String ops = terminal.runLocally(token + "--as=ops --allow=admin");
        TextFiles.write(directory.resolve("ops.token"), ops);
        TextFiles.write(directory.resolve("web.token"), terminal.runLocally(token + "--as=web --allow=metrics"));
        String access = TextFiles.read(directory.resolve("access")).orElseThrow() + "web get " + Model.WEB + "\n";
        return new Credentials(secret, access, bearerOf(ops));
    }

    static String bearerOf(String token) {
        return token.replaceAll("(?sm).*^bearer (\\S+).*", "Bearer $1");
    }

    List<Machine> machines() {
        return machines;
    }

    void startDaemons() {
        startDaemons(seeds());
    }

    void start() {
        startDaemons();
        machines.forEach(machine -> machine.watcher().start());
    }

    /// All daemons lose their data, and the watchers keep running. One of the seeds never returns.
    void restore(String backup, Machine first) {
        closeSpare();
        machines.forEach(Machine::repairFiles);
        machines.forEach(Machine::killDaemon);
        dataDir = "restored" + ++restores;
        restoreDirectory(backup, first);
        startDaemons(seeds() + ",127.0.0.1:" + deadSeed.getLocalPort());
    }

    /// The spare machine has the settings of production. It runs until the next restore, so it has time to do harm.
    Machine startDrill(String backup) {
        closeSpare();
        spare = new Machine(terminal, SPARE + ++restores, credentials);
        restoreDirectory(backup, spare);
        spare.start(dataDir, seeds());
        spare.awaitReady();
        return spare;
    }

    private void restoreDirectory(String backup, Machine machine) {
        terminal.runLocally("restore %s --data-dir=%s/%s --name=%s".formatted(backup, machine, dataDir, machine));
    }

    private void startDaemons(String seeds) {
        machines.forEach(machine -> machine.start(dataDir, seeds));
        machines.forEach(Machine::awaitReady);
    }

    private String seeds() {
        return machines.stream().map(Machine::address).collect(Collectors.joining(","));
    }

    private void closeSpare() {
        if (spare != null) {
            spare.close();
        }
    }

    @Override
    public void close() throws IOException {
        closeSpare();
        machines.forEach(Machine::close);
        deadSeed.close();
    }
}
