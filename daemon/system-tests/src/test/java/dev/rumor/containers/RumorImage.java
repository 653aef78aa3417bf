package dev.rumor.containers;

import dev.rumor.deploy.Checkout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// The container image of this build. The module `deploy` builds it, together with the other packages.
///
/// The first test that needs the image builds it, and the end of the JVM removes it.
record RumorImage(String name) {

    /// A minimal Debian without Java.
    static final String DEBIAN =
            Optional.ofNullable(System.getenv("DEBIAN_IMAGE")).orElse("debian:stable-slim");

    /// Debian or Ubuntu with a JDK 25 and Maven, as the Dockerfile needs it.
    static final String MAVEN =
            Optional.ofNullable(System.getenv("BUILD_IMAGE")).orElse("maven:3.9-eclipse-temurin-25-noble");

    private static RumorImage shared;

    private static synchronized RumorImage shared() {
        if (shared == null) {
            RumorImage image = new RumorImage("rumor-it-" + Integer.toHexString(Checkout.ROOT.hashCode()));
            image.build();
            Runtime.getRuntime().addShutdownHook(new Thread(image::remove));
            shared = image;
        }
        return shared;
    }

    private void build() {
        long start = System.nanoTime();
        String repository = System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository");
        Docker.execute(
                List.of(
                        "mvn",
                        "-B",
                        "-Dmaven.repo.local=" + repository,
                        "-Dimage=" + name,
                        "-f",
                        "deploy/pom.xml",
                        "package"),
                Map.of());
        System.out.printf("packages built in %d ms%n", (System.nanoTime() - start) / 1_000_000);
    }

    /// Returns the result of a template for `docker image inspect`.
    String inspect(String template) {
        return Docker.run("image", "inspect", "--format", template, name);
    }

    private void remove() {
        Docker.execute(
                List.of("sh", "-c", "docker rmi $(docker images --quiet --no-trunc " + name + " | uniq) --force"),
                Map.of());
    }

    /// Passes the image to tests that have a parameter of this type.
    static final class Builder implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == RumorImage.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return shared();
        }
    }
}
