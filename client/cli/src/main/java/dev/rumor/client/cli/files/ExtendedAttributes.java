package dev.rumor.client.cli.files;

import dev.rumor.client.cli.common.CLibrary;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The extended attributes of files on Linux. No method follows a symbolic link.
///
/// Java has an API only for the attributes named `user.*`, and many hosts lack `getfacl`. So this class calls the
/// [CLibrary].
@NullMarked
final class ExtendedAttributes {

    static final boolean ARE_SUPPORTED = System.getProperty("os.name", "").equals("Linux")
            && Runtime.version().feature() >= 22;

    private static final Charset PATHS = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    private static final int NO_FILE = 2;
    private static final int NO_SPACE = 28;
    private static final int NO_ATTRIBUTE = 61;
    private static final int NOT_SUPPORTED = 95;

    /// Linking takes time, so each function is linked at its first call.
    private static final Function GET = new Function("lgetxattr", "JAVA_LONG", "ADDRESS", "JAVA_LONG");

    private static final Function SET = new Function("lsetxattr", "JAVA_INT", "ADDRESS", "JAVA_LONG", "JAVA_INT");
    private static final Function REMOVE = new Function("lremovexattr", "JAVA_INT");

    private ExtendedAttributes() {}

    static Optional<byte[]> get(Path file, String name) throws IOException {
        long size = GET.call(file, name, ByteBuffer.allocateDirect(1), 0L);
        if (size == -NO_ATTRIBUTE || size == -NOT_SUPPORTED) {
            return Optional.empty();
        }
        ByteBuffer buffer = ByteBuffer.allocateDirect(check(size, file, name));
        byte[] value = new byte[check(GET.call(file, name, buffer, size), file, name)];
        buffer.get(value);
        return Optional.of(value);
    }

    static void set(Path file, String name, byte[] value) throws IOException {
        check(SET.call(file, name, direct(value), (long) value.length, 0), file, name);
    }

    static void remove(Path file, String name) throws IOException {
        check(REMOVE.call(file, name), file, name);
    }

    private static int check(long result, Path file, String name) throws IOException {
        if (result == -NO_FILE) {
            throw new NoSuchFileException(file.toString());
        } else if (result < 0) {
            String cause = result == -NO_SPACE ? "no space left on device" : "error " + -result;
            throw new FileSystemException(file.toString(), null, "its attribute " + name + " fails with " + cause);
        }
        return (int) result;
    }

    /// Ends with a zero byte.
    private static ByteBuffer direct(byte[] bytes) {
        return ByteBuffer.allocateDirect(bytes.length + 1).put(bytes).clear();
    }

    /// A function of the C library whose first parameters are a path and the name of an attribute.
    private static final class Function {
        private record Linked(MethodHandle handle, Method ofBuffer) {}

        private final String name;
        private final String result;
        private final List<String> parameters = new ArrayList<>(List.of("ADDRESS", "ADDRESS"));
        private Optional<Linked> linked = Optional.empty();

        /// The types are the names of constants in `ValueLayout`.
        Function(String name, String result, String... further) {
            this.name = name;
            this.result = result;
            parameters.addAll(List.of(further));
        }

        /// Returns the result, or the negative `errno`.
        long call(Path file, String attribute, Object... further) throws IOException {
            ByteBuffer errno = ByteBuffer.allocateDirect(Long.BYTES).order(ByteOrder.nativeOrder());
            List<Object> arguments = new ArrayList<>(
                    List.of(errno, direct(file.toString().getBytes(PATHS)), direct(attribute.getBytes(PATHS))));
            arguments.addAll(List.of(further));
            try {
                Linked function = linked();
                for (int k = 0; k < arguments.size(); k++) {
                    if (arguments.get(k) instanceof ByteBuffer buffer) {
                        arguments.set(k, function.ofBuffer().invoke(null, buffer));
                    }
                }
                long value = ((Number) function.handle().invokeWithArguments(arguments)).longValue();
                return value < 0 ? -errno.getInt(0) : value;
            } catch (Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IOException("cannot call " + name + " for " + file + ": " + e, e);
            }
        }

        private synchronized Linked linked() throws ReflectiveOperationException {
            if (linked.isEmpty()) {
                MethodHandle handle = CLibrary.functionWithErrno(name, result, parameters.toArray(String[]::new));
                linked = Optional.of(new Linked(handle, CLibrary.segmentOfBuffer()));
            }
            return linked.get();
        }
    }
}
