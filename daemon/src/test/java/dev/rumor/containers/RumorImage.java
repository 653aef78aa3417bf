package dev.rumor.containers;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// The container image of this build. The module `deploy` builds it, together with the other packages.
///
/// Several test JVMs run at the same time and share the image: the first one builds it, and the last one removes
/// it. They use two locks in one file, which the system also releases if a JVM is killed.
record RumorImage(String name) {

    /// A minimal Debian without Java.
    static final String DEBIAN =
            Optional.ofNullable(System.getenv("DEBIAN_IMAGE")).orElse("debian:stable-slim");

    /// A JVM holds this lock while it builds or removes the image.
    private static final long CHANGE = 0;

    /// Each JVM that uses the image has a share of this lock.
    private static final long USE = 1;

    private static RumorImage shared;

    private static synchronized RumorImage shared() {
        if (shared == null) {
            RumorImage image = new RumorImage("rumor-it-" + Integer.toHexString(Checkout.ROOT.hashCode()));
            try {
                image.acquire(FileChannel.open(Checkout.ROOT.resolve("daemon/target/image.lock"), CREATE, READ, WRITE));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            shared = image;
        }
        return shared;
    }

    private void acquire(FileChannel locks) throws IOException {
        try (var _ = locks.lock(CHANGE, 1, false)) {
            if (isUnused(locks)) {
                build();
            }
            FileLock use = locks.lock(USE, 1, true);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> release(locks, use)));
        }
    }

    private void release(FileChannel locks, FileLock use) {
        try (var _ = locks.lock(CHANGE, 1, false)) {
            use.release();
            if (isUnused(locks)) {
                remove();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isUnused(FileChannel locks) throws IOException {
        try (FileLock exclusive = locks.tryLock(USE, 1, false)) {
            return exclusive != null;
        }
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
