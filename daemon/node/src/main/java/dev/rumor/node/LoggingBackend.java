package dev.rumor.node;

import static java.util.Objects.requireNonNullElse;

import java.util.ServiceLoader;
import org.slf4j.LoggerFactory;

/// The SLF4J backend of the application, which receives the log of an embedded node. Without a backend there is
/// no log.
final class LoggingBackend {

    private static final String VERBOSITY = "slf4j.internal.verbosity";

    private LoggingBackend() {}

    /// Initializes SLF4J without its warning about a missing backend. If there is a backend, or if the
    /// application has set SLF4J's verbosity, this method changes nothing.
    static void initialize() {
        ClassLoader loader =
                requireNonNullElse(LoggerFactory.class.getClassLoader(), ClassLoader.getSystemClassLoader());
        if (System.getProperty(VERBOSITY) == null && isMissing(loader)) {
            System.setProperty(VERBOSITY, "ERROR");
            LoggerFactory.getILoggerFactory();
            System.clearProperty(VERBOSITY);
        }
    }

    private static boolean isMissing(ClassLoader loader) {
        Class<?> provider;
        try {
            provider = Class.forName("org.slf4j.spi.SLF4JServiceProvider", false, loader);
        } catch (ClassNotFoundException beforeVersion2) {
            return false; // SLF4J 1.7 has no setting for its warning
        }
        // SLF4J 2 ignores a backend for 1.7. Only its warning explains why the whole application has no log.
        return ServiceLoader.load(provider, loader).stream().findAny().isEmpty()
                && loader.getResource("org/slf4j/impl/StaticLoggerBinder.class") == null;
    }
}
