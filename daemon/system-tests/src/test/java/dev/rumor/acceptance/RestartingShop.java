package dev.rumor.acceptance;

import static org.awaitility.Awaitility.await;

import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// A web server with the job of `docs/guides/restarts.md`. It needs five seconds to start, answers with the value of
/// `shop/workers`, and ends at once unless that is a number.
@NullMarked
final class RestartingShop implements AutoCloseable {
    static final DocumentationPage PAGE = DocumentationPage.read("docs/guides/restarts.md");

    /// Like a unit of the type `simple`, it returns as soon as the new process exists.
    private static final String SYSTEMCTL = """
        [ "$1" = restart ] || exit 0
        if [ -s shop.pid ]; then kill -s KILL -- -"$(cat shop.pid)" 2>/dev/null; fi
        rm -f shop.pid
        echo "$(cat shop/workers)" >>starts
        setsid bin/shop >>shop.log 2>&1 </dev/null &
        until [ -s shop.pid ]; do sleep 0.1; done
        """;

    private static final String SHOP = """
        echo $$ >shop.pid
        workers=$(grep -x '[0-9]*' shop/workers) || exit 1
        echo "server { listen 127.0.0.1:%d; return 200 $workers; }" >conf.d/shop.conf
        sleep 5
        exec nginx -p "$PWD" -c nginx.conf
        """;

    final JobHost host;
    private final int port = DaemonProcess.freePorts(1).getFirst();

    /// @param edit changes the job
    RestartingShop(JobHost host, UnaryOperator<String> edit) throws IOException {
        ExternalTool.required("nginx");
        this.host = host;
        host.write("nginx.conf", "master_process off;\n" + Nginx.CONFIGURATION);
        host.write("conf.d/shop.conf", "");
        host.write("starts", "");
        host.install("systemctl", SYSTEMCTL);
        host.install("shop", SHOP.formatted(port));
        String job = PAGE.blocks("toml").findFirst().orElseThrow().text();
        host.write("jobs/shop.toml", edit.apply(job.replace("/etc/shop", host.path("shop"))));
    }

    String url() {
        return "http://127.0.0.1:" + port + "/";
    }

    void register() {
        host.rumor("service", "add", "shop", "--port=" + port, "--check-http=" + url(), "--interval=2s");
    }

    /// The value of each start.
    List<String> starts() {
        return host.read("starts").lines().toList();
    }

    @Override
    public void close() throws IOException {
        host.close();
        Path file = host.home.resolve("shop.pid");
        if (file.toFile().length() > 0) {
            Optional<ProcessHandle> shop =
                    ProcessHandle.of(Long.parseLong(Files.readString(file).strip()));
            List<ProcessHandle> children =
                    shop.stream().flatMap(ProcessHandle::descendants).toList();
            shop.ifPresent(ProcessHandle::destroyForcibly);
            children.forEach(ProcessHandle::destroyForcibly);
            await("the end of the shop")
                    .until(() -> shop.flatMap(each -> each.info().command()).isEmpty());
        }
    }
}
