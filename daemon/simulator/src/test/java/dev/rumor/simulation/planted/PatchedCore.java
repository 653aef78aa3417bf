package dev.rumor.simulation.planted;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// The protocol core with a planted bug, and a simulator that uses it. A separate class loader loads both, so
/// that other tests still use the original core.
final class PatchedCore {

    private static final String RELOADED_PACKAGES = "dev.rumor.";

    private final Map<String, byte[]> patchedClasses;
    private final Method findViolation;
    private final PlantedBug bug;

    /// @param daemon the directory `daemon` of the checkout
    PatchedCore(PlantedBug bug, Path daemon) throws IOException {
        String module = bug.file().startsWith("state/") ? "state" : "core";
        Path file = daemon.resolve(module).resolve("src/main/java/dev/rumor").resolve(bug.file());
        String source = Files.readString(file);
        int index = source.indexOf(bug.original());
        if (index < 0 || source.indexOf(bug.original(), index + 1) >= 0) {
            throw new IllegalStateException("'" + bug.original() + "' must occur exactly once in " + file
                    + "; update the planted bug '" + bug.description() + "'");
        }
        this.bug = bug;
        this.patchedClasses = compile(file, source.replace(bug.original(), bug.replacement()));
        try {
            this.findViolation = new PatchedClassLoader()
                    .loadClass("dev.rumor.simulation.swarm.Swarm")
                    .getMethod("findViolation", long.class, boolean.class, String.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Returns the message of the violation that this seed finds, or null.
    String findViolation(long seed) {
        try {
            return (String) findViolation.invoke(null, seed, bug.needsRollouts(), bug.scenario());
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Map<String, byte[]> compile(Path file, String source) throws IOException {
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
            JavaFileObject text = new SimpleJavaFileObject(file.toUri(), JavaFileObject.Kind.SOURCE) {
                @Override
                public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                    return source;
                }
            };
            boolean compiles = compiler.getTask(errors, memory, null, List.of("-nowarn"), null, List.of(text))
                    .call();
            if (!compiles) {
                throw new IllegalStateException("the planted bug does not compile: " + errors);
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
