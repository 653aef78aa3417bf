package dev.rumor.client.wire;

import java.net.URL;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A library in the class path of an application, whose build may have chosen another version than Rumor's.
///
/// The version comes from the name of the jar. Many libraries have no version at run time, and in a jar that merges
/// several libraries, the manifest has the version of the application.
///
/// @param artifact such as `netty-common`
/// @param version such as `4.1.135.Final`
@NullMarked
public record Library(String artifact, String version) {

    private static final String JAR = ".jar";

    /// Finds the library that provides a class, without loading the class. The result is empty if the class is missing,
    /// or if its jar has no usual name.
    ///
    /// @param type such as `io/netty/util/NetUtil`
    /// @param artifacts the artifacts in which the class was published
    public static Optional<Library> find(String type, String... artifacts) {
        // On the module path, Class.getResource would search only the module of Rumor.
        ClassLoader loader = Library.class.getClassLoader();
        URL location = loader == null ? null : loader.getResource(type + ".class");
        return location == null ? Optional.empty() : parse(location.toString(), artifacts);
    }

    static Optional<Library> parse(String location, String... artifacts) {
        // Spring Boot keeps the libraries as jars inside the jar of the application.
        int end = location.lastIndexOf(JAR + "!");
        if (end < 0) {
            return Optional.empty();
        }
        // Quarkus puts the group and a dot before the artifact.
        String name = "." + location.substring(location.lastIndexOf('/', end) + 1, end);
        for (String artifact : artifacts) {
            int start = name.indexOf("." + artifact + "-");
            String version = start < 0 ? "" : name.substring(start + artifact.length() + 2);
            if (numbers(version).length > 1) {
                return Optional.of(new Library(artifact, version));
            }
        }
        return Optional.empty();
    }

    /// Compares the leading numbers, so a release candidate counts as its release.
    public boolean isBefore(String other) {
        return Arrays.compare(numbers(version), numbers(other)) < 0;
    }

    private static int[] numbers(String version) {
        int[] numbers = new int[version.length()];
        int count = 0;
        boolean inNumber = false;
        for (char each : version.toCharArray()) {
            if (each >= '0' && each <= '9') {
                count += inNumber ? 0 : 1;
                numbers[count - 1] = 10 * numbers[count - 1] + each - '0';
                inNumber = true;
            } else if (each == '.' && inNumber) {
                inNumber = false;
            } else {
                break;
            }
        }
        return Arrays.copyOf(numbers, count);
    }

    /// @throws IllegalStateException if this version is older
    public void requireAtLeast(String oldest) {
        requireAtLeast(oldest, "");
    }

    /// @param advice is added to the message
    /// @throws IllegalStateException if this version is older
    public void requireAtLeast(String oldest, String advice) {
        if (isBefore(oldest)) {
            throw new IllegalStateException("Rumor needs " + artifact + " " + oldest + " or newer, but found " + version
                    + "; choose a newer version in the build of the application" + advice);
        }
    }

    /// Runs a check of libraries, and returns its message if it throws an [IllegalStateException].
    public static Optional<String> findProblem(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (IllegalStateException unfit) {
            return Optional.of(String.valueOf(unfit.getMessage()));
        }
    }

    /// Checks the only library that each client needs.
    ///
    /// @throws IllegalStateException if the generated classes of Rumor cannot work with its version
    public static void checkProtobuf() {
        Optional<Library> found = find("com/google/protobuf/ByteString", "protobuf-java");
        if (found.isPresent()) {
            // The first releases of version 4 lack the superclasses of code that was generated for version 3.
            found.get().requireAtLeast(found.get().isBefore("4") ? "3.25" : "4.27.4");
        }
    }

    /// @throws IllegalStateException if the application lacks the optional library of the caches
    public static void checkCaffeine() {
        try {
            Class.forName("com.github.benmanes.caffeine.cache.Caffeine");
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(
                    "Rumor needs Caffeine for caches; add com.github.ben-manes.caffeine:caffeine to the build of the"
                            + " application",
                    missing);
        }
    }

    @Override
    public String toString() {
        return artifact + " " + version;
    }
}
