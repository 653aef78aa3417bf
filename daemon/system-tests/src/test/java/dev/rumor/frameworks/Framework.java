package dev.rumor.frameworks;

import dev.rumor.deploy.Checkout;
import java.nio.file.Path;
import java.util.List;

/// The kinds of applications, and their commands.
enum Framework {
    DJANGO(8001),
    SPRING(8002),
    NODE(8003);

    static final int DJANGO_WORKERS = 3;

    private static final Path SCRIPTS = Checkout.ROOT.resolve("daemon/system-tests/src/test/frameworks");
    private static final String SPRING_TARGET = "compatibility/spring-cache/target/";

    /// Each host has a network of its own, so the ports are free.
    final int port;

    Framework(int port) {
        this.port = port;
    }

    /// The arguments of `env`.
    ///
    /// @param cache `rumor` or `local`
    List<String> command(String cache) {
        return switch (this) {
            case DJANGO ->
                List.of(
                        "CACHE=" + cache,
                        "PYTHONPATH=" + SCRIPTS + ":" + Checkout.ROOT.resolve("client/python"),
                        "PYTHONDONTWRITEBYTECODE=1",
                        "django-python",
                        "-m",
                        "gunicorn",
                        "django_site",
                        "--bind=0.0.0.0:" + port,
                        "--workers=" + DJANGO_WORKERS,
                        "--no-control-socket",
                        "--timeout=0"); // gunicorn must not kill a frozen worker
            case SPRING ->
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-Djava.io.tmpdir=.",
                        "--enable-native-access=ALL-UNNAMED",
                        "--class-path=" + Checkout.ROOT.resolve(SPRING_TARGET + "classes") + ":"
                                + Checkout.read(SPRING_TARGET + "classpath"),
                        "dev.rumor.rows.RowService",
                        "--spring.cache.type=" + cache.replace("local", "simple"),
                        "--server.port=" + port);
            case NODE -> List.of("CACHE=" + cache, "PORT=" + port, "node", "" + SCRIPTS.resolve("service.mjs"));
        };
    }
}
