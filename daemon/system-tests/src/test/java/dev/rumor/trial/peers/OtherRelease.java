package dev.rumor.trial.peers;

import dev.rumor.bench.BenchCluster;
import dev.rumor.bench.BenchPlan;
import dev.rumor.bench.LoadType;
import dev.rumor.commands.RumorCluster;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Runs the nodes of another release in this JVM, with its own libraries. Both releases share only the interfaces
/// of the benchmark and the logger.
final class OtherRelease extends URLClassLoader {

    /// @param jar `rumor.jar` of that release, which names its libraries
    OtherRelease(Path jar) throws IOException {
        super(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        boolean isShared = name.startsWith("org.slf4j.")
                || Stream.of(BenchCluster.class, BenchPlan.class, LoadType.class)
                        .anyMatch(each -> name.startsWith(each.getName()));
        return isShared ? OtherRelease.class.getClassLoader().loadClass(name) : super.findClass(name);
    }

    /// See [RumorCluster#startCopying].
    BenchCluster startCopying(BenchPlan plan, BenchCluster.Receiver receiver) throws IOException {
        try {
            return (BenchCluster) loadClass(RumorCluster.class.getName())
                    .getMethod("startCopying", BenchPlan.class, BenchCluster.Receiver.class)
                    .invoke(null, plan, receiver);
        } catch (ReflectiveOperationException failed) {
            throw new IOException("the release in " + getURLs()[0] + " did not start: " + failed, failed);
        }
    }
}
