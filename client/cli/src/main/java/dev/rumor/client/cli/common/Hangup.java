package dev.rumor.client.cli.common;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.InvocationTargetException;
import org.jspecify.annotations.NullMarked;

/// Handles SIGHUP, with which operators ask a service to read its files again.
@NullMarked
public final class Hangup {

    /// 128 plus the number of the signal, as without a handler.
    private static final int TERMINAL_CLOSED = 129;

    /// The launcher sets this property if it has ignored the signal only for the start of the JVM.
    private static final String IGNORED_FOR_START = "rumor.hangupIgnoredForStart";

    private static final int SIGHUP = 1;

    private Hangup() {}

    /// Lets SIGHUP end the process, also if the launcher has ignored it.
    public static void restoreDefault() {
        if (Boolean.getBoolean(IGNORED_FOR_START)) {
            handle(() -> System.exit(TERMINAL_CLOSED));
        }
    }

    /// Runs the action in a new thread for each SIGHUP, instead of ending the process. A later call replaces the
    /// action.
    ///
    /// A terminal that closes also sends SIGHUP. That still ends the process. If the signal is not available
    /// (Windows, `-Xrs`) or ignored (`nohup`), the action never runs.
    public static void handle(Runnable action) {
        boolean hadTerminal = hasTerminal();
        Runnable handler = () -> {
            if (hadTerminal && !hasTerminal()) {
                System.exit(TERMINAL_CLOSED);
            }
            action.run();
        };
        try {
            if (System.clearProperty(IGNORED_FOR_START) != null) {
                stopIgnoring();
            }
            Signals.handle("HUP", handler);
        } catch (ReflectiveOperationException unavailable) {
            // The signal keeps its default effect.
        }
    }

    /// The JVM refuses to handle an ignored signal. So the harmless function `getpid` handles it until the JVM does.
    private static void stopIgnoring() throws ReflectiveOperationException {
        MethodHandle signal = CLibrary.function("signal", "JAVA_INT", "ADDRESS");
        try {
            signal.invoke(SIGHUP, CLibrary.address("getpid"));
        } catch (Throwable failed) {
            throw new InvocationTargetException(failed);
        }
    }

    static boolean hasTerminal() {
        try {
            new FileInputStream("/dev/tty").close();
            return true;
        } catch (IOException none) {
            return false;
        }
    }
}
