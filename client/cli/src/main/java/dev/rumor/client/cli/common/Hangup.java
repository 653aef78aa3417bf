package dev.rumor.client.cli.common;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.NullMarked;

/// Handles SIGHUP, with which operators ask a service to read its files again.
@NullMarked
public final class Hangup {

    /// 128 plus the number of the signal, as without a handler.
    private static final int TERMINAL_CLOSED = 129;

    private Hangup() {}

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
            install(handler);
        } catch (ReflectiveOperationException unavailable) {
            // The signal keeps its default effect.
        }
    }

    /// Uses reflection, because the compiler's warning about `sun.misc.Signal` cannot be suppressed.
    private static void install(Runnable handler) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
        InvocationHandler call = (self, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(handler, arguments);
            }
            handler.run();
            return null;
        };
        Object proxy = Proxy.newProxyInstance(Hangup.class.getClassLoader(), new Class<?>[] {handlerType}, call);
        Object hangup = signal.getConstructor(String.class).newInstance("HUP");
        signal.getMethod("handle", signal, handlerType).invoke(null, hangup, proxy);
    }

    private static boolean hasTerminal() {
        try {
            new FileInputStream("/dev/tty").close();
            return true;
        } catch (IOException none) {
            return false;
        }
    }
}
