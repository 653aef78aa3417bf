package dev.rumor.containers;

import static org.awaitility.Awaitility.await;

import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.node.TestTimeout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A container that runs the systemd of this machine, without its other services. The packages are in `/packages`.
final class SystemdHost implements AutoCloseable {

    private static final String ARCHIVE_SYSTEMD = """
        programs="$(command -v systemctl) $(find /lib/systemd/ -type f -name systemd -o -name systemd-executor)"
        libraries=$(ldd $programs | sed -n 's/.* => \\(.*\\) (.*/\\1/p' | sort -u)
        tar --create --dereference --file "$0/systemd.tar" $programs $libraries
        """;

    private static final String BOOT = """
        tar --extract --skip-old-files --keep-directory-symlink --file /host/systemd.tar --directory /
        rm -f /usr/sbin/policy-rc.d
        mkdir -p /etc/systemd/system/rumor.service.d
        cd /etc/systemd/system
        for each in multi-user sysinit; do echo '[Unit]' >$each.target; done
        printf '[Unit]\\nWants=multi-user.target\\n' >default.target
        printf '[Service]\\nStandardOutput=append:/var/log/rumor\\n' >rumor.service.d/log.conf
        mount -t tmpfs tmpfs /sys/fs/cgroup
        mount -t cgroup2 cgroup2 /sys/fs/cgroup
        exec /lib/systemd/systemd
        """;

    private final String id;

    /// @param directory becomes `/host`
    SystemdHost(Path directory) {
        this(directory, RumorImage.DEBIAN, "--network=none");
    }

    static SystemdHost ofImage(String image, Path directory) {
        return new SystemdHost(directory, image, "--network=none");
    }

    /// The new host shares the loopback interface of this one.
    SystemdHost neighbour(Path directory) {
        return new SystemdHost(directory, RumorImage.DEBIAN, "--network=container:" + id);
    }

    /// The other hosts of the network can resolve the name.
    static SystemdHost named(String name, String network, String image, Path directory) {
        return new SystemdHost(
                directory, image, "--network=" + network, "--hostname=" + name, "--network-alias=" + name);
    }

    private SystemdHost(Path directory, String image, String... network) {
        ExternalTool.required("systemctl");
        Docker.execute(List.of("sh", "-ec", ARCHIVE_SYSTEMD, directory.toString()), Map.of());
        List<String> command = new ArrayList<>(List.of("docker", "run"));
        command.addAll(List.of(network));
        command.addAll(List.of(
                "--detach",
                "--tty",
                "--env=container=docker",
                // systemd mounts file systems for itself and for the sandbox of the service.
                "--cap-add=SYS_ADMIN",
                "--security-opt=apparmor=unconfined",
                // With ProtectProc, systemd cannot otherwise see the process for which it sets up PrivateUsers.
                "--cap-add=SYS_PTRACE",
                "--cgroupns=private",
                "--tmpfs=/run",
                "--volume=" + directory + ":/host:ro",
                "--volume=" + Checkout.ROOT.resolve("deploy/target/release") + ":/packages:ro",
                image,
                "sh",
                "-ec",
                BOOT));
        id = Docker.execute(command, Map.of());
    }

    void awaitSystemd() {
        await("systemd")
                .until(() -> sh("systemctl is-active default.target || true").equals("active"));
    }

    /// Like a loss of power.
    void reboot() {
        Docker.run("restart", "--time", "0", id);
        awaitSystemd();
    }

    /// Returns at once, and the script ends with the host.
    void start(String script) {
        Docker.run("exec", "--detach", id, "bash", "-c", script);
    }

    String sh(String script) {
        return Docker.run("exec", id, "timeout", TestTimeout.OPTION, "bash", "-c", script);
    }

    @Override
    public void close() {
        Docker.run("rm", "--force", "--volumes", id);
    }
}
