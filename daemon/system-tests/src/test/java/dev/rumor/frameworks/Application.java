package dev.rumor.frameworks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// A Django site with its workers, a Spring service or a Node.js service on one host.
final class Application {

    final Host host;
    final Framework framework;
    final String name;

    private final List<String> command;
    private Program program;

    /// The application gets requests only in this state, as behind a load balancer.
    private volatile boolean isServing;

    /// Starts the application. It serves after [#awaitStart].
    ///
    /// @param command the arguments of `env`
    Application(Host host, Framework framework, List<String> command) {
        this.host = host;
        this.framework = framework;
        this.name = framework.name().toLowerCase(Locale.ROOT) + "@" + host.name;
        this.command = command;
        program = host.run(command);
    }

    boolean isServing() {
        return isServing;
    }

    void start() {
        program = host.run(command);
        awaitStart();
    }

    void awaitStart() {
        await("the start of " + name)
                .failFast(() -> assertThat(program.isAlive())
                        .as("%s %s", program.outputLines(), program.errorLines())
                        .isTrue())
                .ignoreException(ConnectException.class)
                .until(() -> !request("GET /0/0").isEmpty());
        isServing = true;
    }

    /// Ends each worker in good order, and returns when new ones serve. A Django site keeps serving meanwhile.
    void replaceWorkers() {
        if (framework == Framework.DJANGO) {
            List<ProcessHandle> old = workers();
            program.signal("HUP");
            await("the end of the workers of " + name).until(() -> old.stream().noneMatch(ProcessHandle::isAlive));
        } else {
            isServing = false;
            program.stop();
            start();
        }
    }

    /// @param signal without SIG
    void signalWorkers(String signal) {
        workers().forEach(each -> new ExternalTool("sh").run("", "-c", "kill -" + signal + " " + each.pid()));
    }

    void kill() {
        isServing = false;
        program.signal("STOP"); // gunicorn must not replace a worker
        workers().forEach(ProcessHandle::destroyForcibly);
        program.close();
    }

    private List<ProcessHandle> workers() {
        ProcessHandle main = ProcessHandle.of(program.pid()).orElseThrow();
        return (framework == Framework.DJANGO ? main.children() : Stream.of(main)).toList();
    }

    /// Returns the body of a successful answer. The HTTP clients of Java would hide a failure by repeating the request.
    ///
    /// @param line the method and the path
    String request(String line) throws IOException {
        try (Socket socket = new Socket(host.namespace.address(), framework.port)) {
            socket.setSoTimeout((int) TestTimeout.LIMIT.toMillis());
            socket.getOutputStream().write((line + " HTTP/1.0\r\nHost: shop\r\n\r\n").getBytes(UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
            if (!answer.matches("(?s)HTTP/1\\.[01] 200 .*\r\n\r\n.+")) {
                throw new IOException("unexpected answer: " + answer);
            }
            return answer.split("\r\n\r\n", 2)[1];
        }
    }
}
