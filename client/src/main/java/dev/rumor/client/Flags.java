package dev.rumor.client;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Typed values with defaults, see [RumorClient#flags]. Any thread can use this object, and no read makes a request.
///
/// Each read throws an [IllegalArgumentException] if the flag is not declared, or if its default has another type.
@NullMarked
public interface Flags extends AutoCloseable {

    /// Ends an [#override].
    interface Restorer extends AutoCloseable {
        @Override
        void close();
    }

    boolean getBoolean(String name);

    int getInt(String name);

    /// Also reads an `Integer`.
    long getLong(String name);

    /// Also reads an `Integer` or a `Long`.
    double getDouble(String name);

    String getString(String name);

    /// See [WatchedValues#isConnected].
    boolean isConnected();

    /// Changes flags for a test, until the result is closed.
    ///
    /// @throws IllegalStateException unless the client runs without a cluster
    Restorer override(Map<String, ?> values);

    /// See [WatchedValues#close].
    @Override
    void close();
}
