package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.node.TestTimeout;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Installs the Debian package on a [SystemdHost].
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("packages")
class SystemdServiceIT {

    /// Only the user `consul` can read the directory. The second check needs to see a process of root.
    private static final String CONSUL_DIRECTORY = """
        set -e
        useradd --system --user-group consul
        umask 077
        mkdir /etc/consul.d
        cd /etc/consul.d
        printf '#!/bin/sh -e\\nfile=$(mktemp)\\ndf / >$file\\ngrep -q / $file\\nrm $file\\n' >disk.sh
        chmod u+x disk.sh
        service='service {\\n name = "%s"\\n check {\\n args = [%s]\\n interval = "1s"\\n }\\n}\\n'
        printf "$service" disk '"/etc/consul.d/disk.sh"' >disk.hcl
        printf "$service" process '"grep", "systemd", "/proc/1/comm"' >process.hcl
        chown -R consul:consul .
        printf '[Service]\\nProtectProc=default\\n' >/etc/systemd/system/rumor.service.d/override.conf
        """;

    @AutoClose
    private SystemdHost host;

    @BeforeEach
    void boot(RumorImage built, @TempDir Path directory) {
        host = new SystemdHost(directory);
        host.awaitSystemd();
    }

    @Test
    void theServiceStartsReloadsAndRestartsWithoutItsSeeds() {
        // Unlike the commands of Rumor, bash tries only once.
        sh("dpkg --install /packages/rumor_*_amd64.deb && : </dev/tcp/127.0.0.1/7400 && rumor broadcast hello"
                + " --timeout " + TestTimeout.OPTION);
        String process = sh("systemctl show --property MainPID rumor");

        sh("echo RUMOR_SEEDS=127.0.0.1:7401 >>/etc/rumor/rumor.env");
        sh("umask 077 && echo '# no clients' >/etc/rumor/new && mv /etc/rumor/new /etc/rumor/access");
        sh("systemctl reload rumor");
        await().untilAsserted(() -> assertThat(sh("cat /var/log/rumor"))
                .contains("reloaded /etc/rumor/access", "need a restart: RUMOR_SEEDS"));
        assertThat(sh("systemctl show --property MainPID rumor")).isEqualTo(process);

        sh("rumor set key the-value && systemctl stop rumor && grep the-value /var/lib/rumor/*/*/keys.db");
        sh("rm -r /var/lib/rumor && systemctl start rumor && : </dev/tcp/127.0.0.1/7400");
        assertThat(sh("systemctl is-active rumor")).isEqualTo("active");
    }

    @Test
    void theDocumentedStepsGrantAccessAndRunTheScriptChecksOfAConsulAgent() {
        sh(CONSUL_DIRECTORY);
        sh("dpkg --install /packages/rumor_*_amd64.deb");
        runDocumented("rumor token");
        await().untilAsserted(() -> assertThat(sh("cat /var/log/rumor")).contains("reloaded /etc/rumor/access"));
        sh("rumor access grant web --allow 'read * get *' --token-file ops.token >web.token");
        sh("test -s ops.token && runuser -u rumor -- test ! -r ops.token");
        sh("rumor list --token-file web.token && rumor access revoke web --token-file ops.token");
        assertThat(sh("! rumor list --token-file web.token 2>&1")).contains("revoked");

        runDocumented("/etc/consul.d");
        await().ignoreException(Docker.CommandFailedException.class)
                .untilAsserted(() -> assertThat(sh("rumor service list"))
                        .containsPattern("disk .* passing")
                        .containsPattern("process .* passing"));
    }

    private void runDocumented(String content) {
        DocumentationPage.read("docs/guides/systemd.md")
                .blocks("sh")
                .filter(block -> block.text().contains(content))
                .forEach(block -> sh("set -e\n" + block.text().replace("sudo ", "")));
    }

    private String sh(String script) {
        return host.sh(script);
    }
}
