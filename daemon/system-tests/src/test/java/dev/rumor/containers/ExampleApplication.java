package dev.rumor.containers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A container that runs `deploy/example/web.py`.
record ExampleApplication(String container) {

    private static final String FETCH = """
        import socket, sys, urllib.request
        for address in socket.gethostbyname_ex(sys.argv[1])[2]:
            print(urllib.request.urlopen(f"http://{address}:{sys.argv[2]}", timeout=60).read().decode().strip())
        """;

    /// The text of its page.
    String greeting() {
        return "Hello from web-" + container.substring(0, 12);
    }

    /// Resolves the name with the C library of the container, and returns a page from each address.
    List<String> fetch(String name, String portAndPath) {
        return python(FETCH, name, portAndPath).lines().toList();
    }

    String python(String script, String... arguments) {
        List<String> command = new ArrayList<>(List.of("docker", "exec", container, "python3", "-c", script));
        command.addAll(List.of(arguments));
        return Docker.execute(command, Map.of());
    }
}
