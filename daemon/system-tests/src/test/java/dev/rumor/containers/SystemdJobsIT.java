package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rumor.OneAtATime;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.node.TestTimeout;
import dev.rumor.releases.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The jobs of the Debian package through boots, reloads and upgrades, with the recipes of the guides.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("packages")
class SystemdJobsIT {

    private static final String INSTALL = "dpkg --install /packages/rumor_*_amd64.deb";

    /// A program that reads its files only at its start, so each reload is a restart. It notes the rate of each start.
    /// The long interval makes the limit of five starts independent of the speed of the machine.
    private static final String PROGRAM = """
        [Unit]
        StartLimitIntervalSec=1h
        [Service]
        ExecStartPre=sh -c 'echo "$$(cat /etc/nginx/rate)$$(cat /etc/maps/empty 2>&1)" >>/run/starts'
        ExecStart=sleep infinity
        [Install]
        WantedBy=multi-user.target
        """;

    private static final String JOB = """
        sources = ["%1$s/"]
        directory = "/etc/%1$s"
        check = "true"
        %2$s
        confirm = "systemctl is-active --quiet nginx"
        pause = "1ms"
        """;

    /// The program and the scripts of the last release, with the Java runtime of this build.
    private static final String PACK_LAST_RELEASE = """
        set -e
        dpkg-deb --raw-extract /packages/rumor_*_amd64.deb /old
        cd /old
        rm -r DEBIAN/md5sums usr/lib/rumor/{lib,*.aot*} usr/lib/systemd/system/*
        cp -r /host/{rumor,rumor.jar,lib} usr/lib/rumor
        cp /host/deploy/systemd/*.service usr/lib/systemd/system
        install /host/deploy/debian/control/p* DEBIAN
        rm -r etc usr/share/rumor
        install -D --mode 644 --target-directory etc/rumor /host/deploy/{debian,systemd}/*.env
        printf '/%%s\\n' etc/rumor/* >DEBIAN/conffiles
        sed -i 's/^Version: .*/Version: %s/' DEBIAN/control
        dpkg-deb --build -Znone /old /old.deb
        """;

    @TempDir
    private Path directory;

    @AutoClose
    private SystemdHost host;

    @BeforeEach
    void boot(RumorImage built) {
        host = new SystemdHost(directory);
        host.awaitSystemd();
    }

    @Test
    void aProgramStartsWithItsFilesAtEachBootAndSurvivesManyRestarts() throws IOException {
        host.sh(INSTALL);
        addProgram();
        for (String job : List.of("nginx", "maps")) {
            write(
                    "/etc/systemd/system/nginx.service.d/" + job + ".conf",
                    block("systemd.md", "override.conf").replace("@nginx", "@" + job));
        }
        host.sh("systemctl enable nginx rumor-apply");
        assertThat(rateAfterReboot()).as("at the first boot").isEqualTo("1");
        awaitLog("nginx: applied", "maps: applied");

        String process = host.sh("systemctl restart rumor-apply && systemctl show --property MainPID rumor-apply"
                + " && systemctl reload rumor-apply");
        for (int rate = 2; rate <= 7; rate++) {
            setAndAwait(rate);
        }
        host.sh("systemctl reload rumor-apply");
        awaitLog("reloaded after SIGHUP");
        assertThat(host.sh("systemctl show --property MainPID rumor-apply")).isEqualTo(process);
        assertThat(host.sh("cat /run/jobs.log")).doesNotContain("exit code");

        joinMemberThatNeverReturns();
        host.sh("systemctl stop rumor-apply");
        set("nginx/rate 8");
        assertThat(rateAfterReboot()).as("while the host is cut off").isEqualTo("8");

        host.sh("echo RUMOR_LISTEN=:wrong >>/etc/rumor/rumor.env");
        assertThat(rateAfterReboot()).as("while the daemon is down").isEqualTo("8");
        assertThat(host.sh("systemctl is-active rumor-files@nginx rumor | grep -cx active"))
                .isEqualTo("1");
    }

    @Test
    void jobsAndWatchersRunAfterAnUpgradeAndAfterAReinstallation() throws IOException {
        Release last = Release.last();
        Docker.execute(
                List.of(
                        "sh",
                        "-ec",
                        "cp -r \"$0/rumor\" \"$0/rumor.jar\" \"$0/lib\" \"$1\";"
                                + " git archive $(cat \"$0/commit\") deploy/debian deploy/systemd | tar -x -C \"$1\"",
                        last.home().toString(),
                        directory.toString()),
                Map.of());
        host.sh(PACK_LAST_RELEASE.formatted(last.version()));
        assertThat(host.sh("dpkg --install /old.deb >&2 && rumor version")).contains(" " + last.version());
        addProgram();
        write("/etc/rumor/watch-copy.env", "RUMOR_WATCH=nginx/ --write /etc/copy\n");
        host.sh("echo RUMOR_FANOUT=4 | tee /etc/rumor/{rumor,watch-example}.env");
        host.sh("systemctl enable --now rumor-apply rumor-watch@copy");
        awaitLog("nginx: applied", "maps: applied");

        // The recipe arrives while the jobs run, so their next restart of the program starts its unit.
        host.sh(INSTALL);
        assertThat(host.sh("cat /etc/rumor/{rumor,watch-example}.env").lines())
                .containsExactly("RUMOR_FANOUT=4", "RUMOR_FANOUT=4");
        write("/etc/systemd/system/nginx.service.d/override.conf", block("systemd.md", "override.conf"));
        setAndAwait(2);
        awaitOutput("cat /etc/copy/rate", "2");
        assertThat(host.sh("systemctl is-active rumor-files@nginx")).isEqualTo("active");

        host.sh("dpkg --remove rumor && " + INSTALL);
        setAndAwait(3);
        awaitOutput("cat /etc/copy/rate", "3");

        host.sh("systemctl stop rumor-watch@copy && " + INSTALL);
        setAndAwait(4);
        assertThat(host.sh("systemctl is-active rumor-watch@copy || true")).isEqualTo("inactive");
    }

    @Test
    void oneBroadcastReinstallsThePackageOnceOnEachHost(@TempDir Path other) throws IOException {
        try (SystemdHost second = host.neighbour(other)) {
            second.awaitSystemd();
            // The command continues after the package, as an upgrade of further packages would.
            String handler = block("systemd.md", "upgrade.toml")
                    .replace(".deb\"", ".deb && systemctl list-jobs --no-legend rumor-apply.service >/run/restarts\"");
            install(host, "RUMOR_NAME=ops-1");
            String key = host.sh("rumor members ops-1 | sed -n 's/^key  *//p'");
            handler = handler.replaceFirst("key:[\\w-]+", key);
            addHandler(host, directory, handler);
            for (String file : List.of("cluster.secret", "access")) {
                Files.writeString(other.resolve(file), host.sh("cat /etc/rumor/" + file) + "\n");
                second.sh("install -D /host/" + file + " /etc/rumor/" + file);
            }
            second.sh("echo RUMOR_NODE=127.0.0.1:7401 >/etc/rumor/apply.env");
            install(second, "RUMOR_NAME=web-1 RUMOR_LISTEN=127.0.0.1:7401 RUMOR_SEEDS=127.0.0.1:7400");
            addHandler(second, other, handler);
            awaitOutput("rumor consumers | grep -c 'upgrade.*running'", "2");
            String runner = "systemctl show --property MainPID --value rumor-apply";
            Map<SystemdHost, String> runners = Map.of(host, host.sh(runner), second, second.sh(runner));

            assertThat(host.sh(upgradeRecipe())).contains("handled on 2 of 2 hosts");

            runners.forEach(
                    (each, before) -> await().until(() -> !List.of("0", before).contains(each.sh(runner))));
            awaitOutput("rumor consumers | grep -c 'upgrade.*running *0'", "2");
            for (SystemdHost each : runners.keySet()) {
                assertThat(each.sh("grep -c ' upgrade rumor' /var/log/dpkg.log"))
                        .isEqualTo("1");
                assertThat(each.sh("dpkg --audit; cat /run/restarts")).isEmpty();
                assertThat(each.sh("grep -c 'ready' /var/log/rumor"))
                        .as("starts of the daemon")
                        .isEqualTo("2");
            }
        }
    }

    /// Ubuntu 24.04 runs needrestart in this automatic mode.
    @Test
    void needrestartSkipsOnlyTheRunnerThatWaitsForApt() throws IOException {
        String image = System.getenv("NEEDRESTART_IMAGE");
        assumeTrue(image != null, "NEEDRESTART_IMAGE must name an image");
        host.close();
        host = SystemdHost.ofImage(image, directory);
        host.awaitSystemd();
        write("/etc/needrestart/conf.d/automatic.conf", "$nrconf{restart} = 'a';\n");
        install(host, "RUMOR_NAME=ops-1");
        String key = host.sh("rumor members ops-1 | sed -n 's/^key  *//p'");
        String handler = block("systemd.md", "upgrade.toml")
                .replaceFirst("key:[\\w-]+", key)
                .replace(".deb\"", ".deb >/run/apt.log 2>&1\"");
        addHandler(host, directory, handler);
        awaitOutput("rumor consumers | grep -c 'upgrade.*running'", "1");
        String runner = "systemctl show --property MainPID --value rumor-apply";
        String before = host.sh(runner);

        assertThat(host.sh(upgradeRecipe())).contains("handled on 1 of 1 hosts");
        assertThat(host.sh("cat /run/apt.log")).containsPattern("being deferred:\\s+systemctl restart rumor-apply");
        await().until(() -> !List.of("0", before).contains(host.sh(runner)));

        // A security update that no command of Rumor has started.
        awaitOutput("rumor consumers | grep -c 'upgrade.*running'", "1");
        String upgraded = host.sh(runner);
        host.sh("cd /usr/lib/x86_64-linux-gnu && cp libc.so.6 new && mv new libc.so.6 && needrestart");
        assertThat(host.sh(runner)).isNotIn("0", upgraded);
    }

    private static String upgradeRecipe() {
        return DocumentationPage.read("docs/guides/systemd.md").blocks().stream()
                .map(each -> each.text().replace("sudo ", "").strip())
                .filter(each -> each.contains("--topic ops.upgrade"))
                .findFirst()
                .orElseThrow();
    }

    private static void install(SystemdHost on, String settings) {
        on.sh("set -e; cp /packages/rumor_*_amd64.deb /srv/rumor.deb; mkdir -p /etc/rumor;"
                + " printf '%s\\n' " + settings + " >/etc/rumor/rumor.env;"
                + " dpkg --install /srv/rumor.deb");
    }

    private static void addHandler(SystemdHost on, Path files, String handler) throws IOException {
        Files.writeString(files.resolve("upgrade.toml"), handler);
        on.sh("set -e; install -D /host/upgrade.toml /etc/rumor/jobs/upgrade.toml; systemctl enable --now rumor-apply");
    }

    /// Two jobs feed the program.
    private void addProgram() throws IOException {
        String reload = block("apply.md", "nginx.toml").replaceAll("(?s).*(reload = [^\n]*).*", "$1");
        write("/etc/rumor/jobs/nginx.toml", JOB.formatted("nginx", reload));
        write("/etc/rumor/jobs/maps.toml", JOB.formatted("maps", reload));
        write("/etc/systemd/system/nginx.service", PROGRAM);
        write("/etc/systemd/system/rumor-apply.service.d/log.conf", "[Service]\nStandardOutput=append:/run/jobs.log\n");
        set("nginx/rate 1");
        set("maps/empty ''");
    }

    private void joinMemberThatNeverReturns() {
        host.sh("echo RUMOR_SEEDS=127.0.0.1:7401 >>/etc/rumor/rumor.env; setsid --fork rumor daemon --name peer"
                + " --listen 127.0.0.1:7401 --seeds 127.0.0.1:7400 --data-dir /var/peer"
                + " --secret-file /etc/rumor/cluster.secret --access-file /etc/rumor/access >/run/peer.log 2>&1");
        await().untilAsserted(() -> assertThat(host.sh("rumor status")).containsPattern("members +2, 1 connected"));
    }

    private String rateAfterReboot() {
        host.reboot();
        awaitOutput("systemctl is-active rumor-apply", "active");
        return host.sh("head -n 1 /run/starts");
    }

    private void set(String arguments) {
        host.sh("rumor set --timeout " + TestTimeout.OPTION + " " + arguments);
    }

    private void setAndAwait(int rate) {
        set("nginx/rate " + rate);
        awaitOutput("tail -n 1 /run/starts", String.valueOf(rate));
    }

    private void awaitOutput(String command, String expected) {
        await().untilAsserted(() -> assertThat(host.sh(command + " || true"))
                .as(() -> host.sh("cat /run/jobs.log; systemctl list-jobs"))
                .isEqualTo(expected));
    }

    private void awaitLog(String... parts) {
        await().untilAsserted(
                        () -> assertThat(host.sh("cat /run/jobs.log || true")).contains(parts));
    }

    private void write(String file, String content) throws IOException {
        Files.writeString(directory.resolve("file"), content);
        host.sh("install -D --mode 644 /host/file " + file + " && systemctl daemon-reload");
    }

    private static String block(String guide, String file) {
        return DocumentationPage.read("docs/guides/" + guide).blocks().stream()
                .filter(each -> each.file().equals(file))
                .findFirst()
                .orElseThrow()
                .text();
    }
}
