package dev.rumor.simulation.planted;

import dev.rumor.simulation.leases.LeaseSwarm;
import dev.rumor.simulation.swarm.Swarm;
import dev.rumor.simulation.swarm.SwarmCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// The protocol core with planted bugs, and a simulator that uses it. A separate class loader loads both, so
/// that other tests still use the original core.
///
/// All bugs share these classes, because loading and compiling them costs much more than a seed. At most one bug is
/// active, so only one thread may use an instance.
final class PatchedCore {

    private static final String RELOADED_PACKAGES = "dev.rumor.";

    private final List<PlantedBug> bugs;
    private final Path daemon;
    private final Map<String, byte[]> patchedClasses;
    private final ClassLoader loader = new PatchedClassLoader();

    /// @param daemon the directory `daemon` of the checkout
    PatchedCore(List<PlantedBug> bugs, Path daemon) throws IOException {
        this.bugs = bugs;
        this.daemon = daemon;
        this.patchedClasses = compile();
    }

    /// Returns the message of the violation that this seed finds.
    Optional<String> runWithBug(PlantedBug bug, long seed) {
        return run(bugs.indexOf(bug), bug.clusters(), seed);
    }

    Optional<String> runWithoutBug(Clusters clusters, long seed) {
        return run(BugSwitch.NONE, clusters, seed);
    }

    private Optional<String> run(int bug, Clusters clusters, long seed) {
        try {
            activate(bug);
            if (clusters.equals(Clusters.LEASES)) {
                return Optional.ofNullable((String) reload(LeaseSwarm.class)
                        .getMethod("findViolation", long.class)
                        .invoke(null, seed));
            }
            return Optional.ofNullable((String) reload(Swarm.class)
                    .getMethod("findViolation", long.class, String.class, String.class)
                    .invoke(null, seed, clusters.without(), clusters.script(daemon)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Runs the command `swarm`, which ends the JVM.
    void runCommand(PlantedBug bug, List<String> arguments) {
        try {
            activate(bugs.indexOf(bug));
            Object args = arguments.toArray(String[]::new);
            reload(SwarmCommand.class).getMethod("main", String[].class).invoke(null, args);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private void activate(int bug) throws ReflectiveOperationException {
        reload(BugSwitch.class).getField("active").setInt(null, bug);
    }

    private Class<?> reload(Class<?> type) throws ClassNotFoundException {
        return loader.loadClass(type.getName());
    }

    private List<JavaFileObject> patchedSources(JavaFileManager files) throws IOException {
        Map<Path, PatchedSource> sources = new TreeMap<>();
        for (PlantedBug bug : bugs) {
            String module = bug.file().startsWith("state/") ? "state" : "core";
            Path file = daemon.resolve(module, "src/main/java/dev/rumor", bug.file());
            if (!sources.containsKey(file)) {
                sources.put(file, new PatchedSource(file, files));
            }
            sources.get(file).plant(bug, bugs.indexOf(bug));
        }
        return sources.values().stream().map(PatchedSource::text).toList();
    }

    private Map<String, byte[]> compile() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter errors = new StringWriter();
        Map<String, ByteArrayOutputStream> classes = new HashMap<>();
        try (StandardJavaFileManager standard = compiler.getStandardFileManager(null, null, null);
                JavaFileManager memory = new ForwardingJavaFileManager<>(standard) {
                    @Override
                    public JavaFileObject getJavaFileForOutput(
                            Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
                        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                        classes.put(name, bytes);
                        return new SimpleJavaFileObject(URI.create("memory:///" + name), kind) {
                            @Override
                            public OutputStream openOutputStream() {
                                return bytes;
                            }
                        };
                    }
                }) {
            List<JavaFileObject> sources = patchedSources(standard);
            boolean compiles = compiler.getTask(errors, memory, null, List.of("-nowarn"), null, sources)
                    .call();
            if (!compiles) {
                throw new IllegalStateException("a planted bug does not compile: " + errors);
            }
        }
        Map<String, byte[]> bytes = new HashMap<>();
        classes.forEach((name, each) -> bytes.put(name, each.toByteArray()));
        return bytes;
    }

    private final class PatchedClassLoader extends ClassLoader {
        private PatchedClassLoader() {
            super(PatchedCore.class.getClassLoader());
            setDefaultAssertionStatus(true);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(RELOADED_PACKAGES)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                if (loaded != null) {
                    return loaded;
                }
                byte[] bytes = patchedClasses.containsKey(name) ? patchedClasses.get(name) : originalBytes(name);
                return defineClass(name, bytes, 0, bytes.length);
            }
        }

        private byte[] originalBytes(String name) throws ClassNotFoundException {
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                return in.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
