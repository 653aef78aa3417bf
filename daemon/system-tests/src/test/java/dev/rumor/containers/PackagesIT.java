package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.deploy.Checkout;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Installs the Debian package and the archives in a minimal Debian without Java.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("packages")
class PackagesIT {

    /// Backups that `useradd` creates. They remain, because removing the package does not delete its user.
    private static final List<String> ACCOUNTS =
            List.of("/etc/passwd-", "/etc/group-", "/etc/shadow-", "/etc/gshadow-", "/etc/subuid-", "/etc/subgid-");

    private static final String UNIT = "/lib/systemd/system/rumor.service";

    private String debian;

    @BeforeEach
    void startDebian(RumorImage built) {
        String packages = Checkout.ROOT.resolve("deploy/target/release") + ":/packages:ro";
        debian = Docker.run(
                "run",
                "--detach",
                "--init",
                "--tmpfs=/tmp:noexec",
                "--volume",
                packages,
                RumorImage.DEBIAN,
                "sleep",
                "infinity");
        assertThat(sh("command -v java || echo none")).isEqualTo("none");
    }

    @AfterEach
    void removeDebian() {
        if (debian != null) {
            Docker.run("rm", "--force", "--volumes", debian);
        }
    }

    @Test
    void theDebianPackageCanBeInstalledUsedAndPurged() {
        List<String> before = files();
        long start = System.nanoTime();
        sh("dpkg --install /packages/rumor_*_amd64.deb");
        // The container has no systemd, so the test runs the commands of the service.
        sh("sed -n 's/^ExecStartPre=[-+]*//p' " + UNIT + " | sh -e");
        startDaemon("n1", 7400);
        startDaemon("n2", 7401);
        startDaemon("n3", 7402);
        await("the first broadcast")
                .ignoreExceptions()
                .until(() -> !sh("rumor broadcast hello").isEmpty());
        await("the record on another node")
                .ignoreExceptions()
                .until(() -> sh("rumor read --node 127.0.0.1:7402").contains("hello"));
        System.out.printf(
                Locale.ROOT,
                "first read %.1f s after the start of the installation of the package%n",
                (System.nanoTime() - start) / 1e9);
        await("three members")
                .untilAsserted(() -> assertThat(sh("rumor status")).containsPattern("members +3, 2 connected"));

        sh("rumor set key the-value --wait all --within 5m");
        assertThat(sh("rumor get key --node 127.0.0.1:7402")).isEqualTo("the-value");
        await("the key in the store")
                .ignoreExceptions()
                .until(() ->
                        !sh("grep --count the-value /var/lib/rumor/n3/keys.db").isEmpty());
        assertThat(sh("runuser -u rumor -- sh -c 'cat /proc/[0-9]*/maps 2>/dev/null || true' | grep /native/"))
                .contains("/usr/lib/rumor/native/libnetty_transport_native_epoll_x86_64.so")
                .contains("/usr/lib/rumor/native/Linux/x86_64/libsqlitejdbc.so");

        assertThat(sh("runuser -u nobody rumor status 2>&1 || true")).contains("token");

        Docker.run("restart", "--time", "0", debian); // ends the daemons
        String acceptLoss = "rumor data accept-loss --data-dir /var/lib/rumor/n1";
        assertThat(sh(acceptLoss + " 2>&1 || true")).contains("belongs to the user rumor");
        assertThat(sh("runuser -u rumor -- " + acceptLoss)).contains("n1 has lost no keys");
        sh("dpkg --remove rumor");
        assertThat(files())
                .contains("/etc/rumor/rumor.env", "/var/lib/rumor/n1")
                .doesNotContain("/usr/bin/rumor");
        sh("dpkg --purge rumor");
        List<String> added = new ArrayList<>(files());
        added.removeAll(before);
        assertThat(ACCOUNTS).containsAll(added);
        assertThat(files()).containsAll(before);
    }

    /// dpkg asks about a conffile that both sides have changed, and fails here, because nobody answers.
    @Test
    void anUpgradeWithNewTemplatesAsksNothingAndKeepsTheSettings() {
        sh("""
            set -e
            dpkg --install /packages/rumor_*_amd64.deb
            echo '# mine' | tee /etc/rumor/*.env
            dpkg-deb --raw-extract /packages/rumor_*_amd64.deb /next
            find /next -name '*.env' -exec sed -i '1i # new' {} +
            sed -i 's/^Version: .*/Version: 99/' /next/DEBIAN/control
            dpkg-deb --build -Znone /next /next.deb
            apt-get install --yes /next.deb
            """);
        assertThat(sh("cat /etc/rumor/*.env*").lines()).containsExactly("# mine", "# mine");
        assertThat(sh("dpkg-query --show --showformat '${Version}${Conffiles}' rumor"))
                .isEqualTo("99");
    }

    /// Starts a daemon that writes its ready line to `/tmp/NAME`.
    private void startDaemon(String name, int port) {
        String options = "--name %1$s --listen 127.0.0.1:%2$d --seeds 127.0.0.1:7400 --data-dir /var/lib/rumor/%1$s"
                .formatted(name, port);
        String command =
                "exec env $(sed -n 's/^Environment=//p' " + UNIT + ") rumor daemon " + options + " >/tmp/" + name;
        Docker.run("exec", "--detach", "--user", "rumor", debian, "sh", "-c", command);
    }

    @Test
    void theArchiveForLinuxContainsJavaAndAStartUpCache() {
        sh("tar --extract --file /packages/rumor-*-linux-x64.tar.gz --directory /opt");
        assertThat(sh("/opt/rumor-*/rumor version")).startsWith("rumor ");
        assertThat(sh("RUMOR_JAVA_OPTS=-Xlog:class+load /opt/rumor-*/rumor daemon --help"))
                .contains("dev.rumor.Main source: shared objects file");
    }

    @Test
    void theArchiveForOtherSystemsNeedsJava() {
        sh("mkdir /opt/own /opt/any");
        sh("tar --extract --file /packages/rumor-*-linux-x64.tar.gz --directory /opt/own");
        sh("tar --extract --file $(ls /packages/rumor-*.tar.gz | grep --invert-match linux) --directory /opt/any");
        assertThat(sh("/opt/any/rumor-*/rumor version 2>&1 || true")).contains("Java 25 or newer not found");
        assertThat(sh("JAVA_HOME=$(echo /opt/own/rumor-*/runtime) /opt/any/rumor-*/rumor version"))
                .startsWith("rumor ");
        assertThat(sh("JAVA_HOME=$(echo /opt/own/rumor-*/runtime) /opt/any/rumor-*/rumor warm-up 2>&1"))
                .as("a node with a store")
                .doesNotContain("WARN", "ERROR");
    }

    /// All files except temporary files and those that the kernel provides.
    private List<String> files() {
        return sh("find / -xdev -path /proc -prune -o -path /sys -prune -o -path /tmp -prune -o -print")
                .lines()
                .toList();
    }

    private String sh(String script) {
        return Docker.run("exec", debian, "sh", "-c", script);
    }
}
