package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// A real log on a disk that writes only about 1 MB per second.
public final class SlowDisk {
    private static final long NANOS_PER_BYTE = 1_000;
    private static final long SEGMENT_BYTES = 1 << 20;

    private SlowDisk() {}

    public static Store store(DataDirectory directory, Consumer<Event> post, Executor loop) {
        StoreOptions options = new StoreOptions(
                directory.name(),
                slow(Disk.class, directory.disk()),
                directory,
                SEGMENT_BYTES,
                System::currentTimeMillis,
                new SecureRandom()::nextLong,
                DiskStore.CLOSE_TIMEOUT);
        return new DiskStore(options, post, loop, (records, nanos) -> {});
    }

    private static <T> T slow(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("write")) {
                        Thread.sleep(Duration.ofNanos(((ByteBuffer) arguments[0]).remaining() * NANOS_PER_BYTE));
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return result instanceof Disk.File file ? slow(Disk.File.class, file) : result;
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                }));
    }
}
