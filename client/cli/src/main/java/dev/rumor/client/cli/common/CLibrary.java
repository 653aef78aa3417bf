package dev.rumor.client.cli.common;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.nio.Buffer;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Links functions of the C library. This module compiles for Java 17, which lacks `java.lang.foreign`, but the
/// launcher runs a newer Java.
@NullMarked
public final class CLibrary {

    private CLibrary() {}

    /// The handle ignores the result of the function.
    ///
    /// @param parameters the names of constants in `ValueLayout`
    static MethodHandle function(String name, String... parameters) throws ReflectiveOperationException {
        Object layouts = layouts(parameters);
        Object signature = type("FunctionDescriptor")
                .getMethod("ofVoid", layouts.getClass())
                .invoke(null, layouts);
        return link(name, signature, Array.newInstance(type("Linker$Option"), 0));
    }

    /// The handle has an additional first parameter: the segment that receives `errno`.
    ///
    /// @param result like the parameters, the name of a constant in `ValueLayout`
    public static MethodHandle functionWithErrno(String name, String result, String... parameters)
            throws ReflectiveOperationException {
        Object layouts = layouts(parameters);
        Object signature = type("FunctionDescriptor")
                .getMethod("of", type("MemoryLayout"), layouts.getClass())
                .invoke(null, constant("ValueLayout", result), layouts);
        Object options = Array.newInstance(type("Linker$Option"), 1);
        Method capture = type("Linker$Option").getMethod("captureCallState", String[].class);
        Array.set(options, 0, capture.invoke(null, (Object) new String[] {"errno"}));
        return link(name, signature, options);
    }

    /// The static method that turns a direct buffer into an argument of the type `ADDRESS`.
    public static Method segmentOfBuffer() throws ReflectiveOperationException {
        return type("MemorySegment").getMethod("ofBuffer", Buffer.class);
    }

    static Object address(String function) throws ReflectiveOperationException {
        Object library = type("Linker").getMethod("defaultLookup").invoke(linker());
        Optional<?> found = (Optional<?>)
                type("SymbolLookup").getMethod("find", String.class).invoke(library, function);
        return found.orElseThrow(() -> new NoSuchMethodException(function));
    }

    static Object constant(String type, String name) throws ReflectiveOperationException {
        return type(type).getField(name).get(null);
    }

    private static Object layouts(String... names) throws ReflectiveOperationException {
        Object layouts = Array.newInstance(type("MemoryLayout"), names.length);
        for (int k = 0; k < names.length; k++) {
            Array.set(layouts, k, constant("ValueLayout", names[k]));
        }
        return layouts;
    }

    private static MethodHandle link(String name, Object signature, Object options)
            throws ReflectiveOperationException {
        return (MethodHandle) type("Linker")
                .getMethod("downcallHandle", type("MemorySegment"), type("FunctionDescriptor"), options.getClass())
                .invoke(linker(), address(name), signature, options);
    }

    private static Object linker() throws ReflectiveOperationException {
        return type("Linker").getMethod("nativeLinker").invoke(null);
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("java.lang.foreign." + name);
    }
}
