package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `rumor deploy` and `rumor usage` say about a real job.
@NullMarked
@Tag("processes")
class JobGatesIT {

    @Test
    void aDeploymentNamesAnUnneededKeyAndAStoppedJob(@TempDir Path directory) throws IOException {
        int port = DaemonProcess.freePorts(1).getFirst();
        try (DaemonProcess daemon = new DaemonProcess(directory, "n1", port, List.of()).start();
                JobHost host = new JobHost(directory.resolve("host"), daemon)) {
            daemon.awaitReady();
            host.rumor("set", "web/site.peb", "{{ key('timeout', 'none') }}");
            host.write("jobs/proxy.toml", "sources = ['web/']\nfiles = ['*.peb']\ndirectory = '../live'");
            host.start();
            host.awaitFile("live/site", "none");

            String[] deploy = {"deploy", host.path("config"), "--prefix=web/", "--soak=1h"};
            host.write("config/timout", "5s");
            assertThat(host.rumor(deploy)).contains("no job needs web/timout");

            host.process().close();
            host.write("config/timeout", "5s");
            await().untilAsserted(
                            () -> assertThat(host.rumor("usage", "web/timeout")).contains("the job has stopped"));
            await().untilAsserted(() -> assertThat(host.run(deploy[0], deploy[1], deploy[2], "--dry-run")
                            .expect(1))
                    .contains("no member can test 'web/timeout': its job has stopped on n1"));
        }
    }
}
