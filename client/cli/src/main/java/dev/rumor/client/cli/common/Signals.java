package dev.rumor.client.cli.common;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.NullMarked;

/// Handles signals. It uses reflection, because the compiler's warning about `sun.misc.Signal` cannot be suppressed.
@NullMarked
final class Signals {

    private Signals() {}

    /// Runs the handler in a new thread for each signal. A later call replaces the handler. If the signal is not
    /// available (Windows, `-Xrs`) or ignored (`nohup`), it keeps its effect.
    ///
    /// @param name without `SIG`
    static void handle(String name, Runnable handler) {
        InvocationHandler call = (self, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(handler, arguments);
            }
            handler.run();
            return null;
        };
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
            Object proxy = Proxy.newProxyInstance(Signals.class.getClassLoader(), new Class<?>[] {handlerType}, call);
            signal.getMethod("handle", signal, handlerType)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
        } catch (ReflectiveOperationException unavailable) {
            // The signal keeps its effect.
        }
    }
}
