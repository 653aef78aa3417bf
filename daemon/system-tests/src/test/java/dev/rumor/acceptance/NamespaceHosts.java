package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Hosts in Linux namespaces, on a bridge that has no connection to this machine. No host name has an address. The
/// namespaces need no privileges, and end with their processes.
final class NamespaceHosts implements AutoCloseable {

    /// Keeps a namespace until the JVM of the test closes the standard input.
    private static final String HOLD = "\necho ready; exec cat";

    private static final String HOST = """
        hostname %s
        echo 127.0.0.1 localhost >hosts; mount --bind hosts /etc/hosts
        echo hosts: files >nsswitch; mount --bind nsswitch /etc/nsswitch.conf
        ip link set lo up
        ip link add docker0 type veth peer name container
        ip address add 172.17.0.1/16 dev docker0; ip link set docker0 up; ip link set container up
        ip link add other0 type veth peer name other1; ip link set other0 up; ip link set other1 up
        ip link add lan0 type veth peer name v$$ netns %d
        nsenter --target %<d --net ip link set v$$ master br0 up
        echo 0 >/proc/sys/net/ipv6/conf/lan0/accept_dad; ip link set lan0 up
        """;

    private final Path directory;
    private final List<Program> programs = new ArrayList<>();
    private final Program network;

    NamespaceHosts(Path directory) {
        this.directory = directory;
        String bridge = "ip link add br0 type bridge; ip link set br0 up" + HOLD;
        network = awaitReady(Program.start(directory, "unshare", "--map-root-user", "--net", "sh", "-ec", bridge));
    }

    /// Adds a host with the interfaces `docker0`, `other0` and `lan0`. Only the last one is on the bridge.
    ///
    /// @param setup shell commands that add addresses and routes
    Host add(String name, String setup) throws IOException {
        Path home = Files.createDirectory(directory.resolve(name));
        String script = HOST.formatted(name, network.pid()) + setup + HOLD;
        return new Host(home, awaitReady(enter(network, home, "unshare --net --uts --mount", script)));
    }

    private static Program enter(Program holder, Path home, String arguments, String script) {
        String all = "--target " + holder.pid() + " --user --preserve-credentials --net " + arguments + " sh -ec";
        List<String> words = new ArrayList<>(List.of(all.split(" ")));
        words.add(script);
        return Program.start(home, "nsenter", words.toArray(String[]::new));
    }

    private Program awaitReady(Program program) {
        programs.add(program);
        await().until(() -> !program.outputLines().isEmpty() || !program.isAlive());
        assertThat(program.outputLines())
                .as("%s", program.errorLines())
                .first()
                .asString()
                .contains("ready");
        return program;
    }

    final class Host {
        private final Path home;
        private final Program holder;

        private Host(Path home, Program holder) {
            this.home = home;
            this.holder = holder;
        }

        Program shell(String script) {
            Program program = enter(holder, home, "--uts --mount --wd", script);
            programs.add(program);
            return program;
        }

        Program rumor(String arguments) {
            return shell("export XDG_STATE_HOME='%s' JAVA_HOME='%s' RUMOR_JAVA_OPTS=-XX:TieredStopAtLevel=1;"
                            .formatted(home, System.getProperty("java.home"))
                    + " exec '" + Program.LAUNCHER + "' " + arguments);
        }

        /// Returns when the daemon is ready.
        Program daemon(String options) {
            return awaitReady(rumor("daemon " + options));
        }
    }

    @Override
    public void close() {
        programs.reversed().forEach(Program::close);
    }
}
