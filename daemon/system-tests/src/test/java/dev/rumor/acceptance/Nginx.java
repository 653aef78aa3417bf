package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Runs nginx with files in the directory of a test.
final class Nginx {

    static final String CONFIGURATION = """
        daemon off;
        pid nginx.pid;
        error_log stderr;
        events {}
        http {
            access_log off;
            client_body_temp_path body;
            proxy_temp_path proxy;
            fastcgi_temp_path fastcgi;
            uwsgi_temp_path uwsgi;
            scgi_temp_path scgi;
            include conf.d/*.conf;
        }
        """;

    private Nginx() {}

    /// Starts a single process, and waits until it listens.
    static Program start(Path home, String servers) throws IOException {
        ExternalTool.required("nginx");
        Files.writeString(Files.createDirectories(home.resolve("conf.d")).resolve("servers.conf"), servers);
        Path file = Files.writeString(home.resolve("nginx.conf"), "master_process off;\n" + CONFIGURATION);
        Program nginx = Program.start(home, "nginx", "-p", home.toString(), "-c", file.toString());
        await("nginx").until(() -> Files.exists(home.resolve("nginx.pid")) || !nginx.isAlive());
        assertThat(nginx.isAlive()).as("nginx runs: %s", nginx.errorLines()).isTrue();
        return nginx;
    }
}
