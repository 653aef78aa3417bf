package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.deploy.Checkout;
import dev.rumor.node.Rumor;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// An application in `compatibility`, which the profile `slow` builds. All of them serve the same pages.
record ExampleApplication(Path target, String mainClass, WebPort web) {

    /// If the application was not built, the test fails in CI and is skipped elsewhere.
    static ExampleApplication required(String module, String mainClass) {
        Path target = Checkout.ROOT.resolve("compatibility", module, "target");
        if (!Boolean.parseBoolean(System.getenv("CI"))) {
            assumeThat(target.resolve("classpath"))
                    .as("-Pslow builds compatibility/%s", module)
                    .exists();
        }
        return new ExampleApplication(target, mainClass, new WebPort());
    }

    /// @param properties system properties, each in the form `NAME=VALUE`
    ClientProcess start(Path directory, String... properties) throws IOException {
        String libraries = Files.readString(target.resolve("classpath"));
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + directory,
                "--class-path=" + target.resolve("classes") + File.pathSeparator + libraries);
        Stream<String> arguments = Stream.concat(Stream.of(properties).map("-D"::concat), Stream.of(mainClass));
        return ClientProcess.start(directory, Stream.concat(java, arguments).toArray(String[]::new));
    }

    void awaitPage(ClientProcess process, String path, String text) {
        process.eventually(() -> assertThat(web.get(path)).isEqualTo(text));
    }

    /// Registers a service at the node. The application must find it, but only while it is healthy.
    ///
    /// @param address of the service; empty for that of the node
    void assertDiscovery(ClientProcess process, Rumor node, String address) {
        node.register(ServiceDefinition.of("warehouse", 8080).withAddress(address))
                .join();
        awaitPage(process, "/warehouses", "[\"http://127.0.0.1:8080\"]");
        node.maintenance("warehouse", true, "").join();
        awaitPage(process, "/warehouses", "[]");
    }
}
