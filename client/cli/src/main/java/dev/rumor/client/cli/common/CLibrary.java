package dev.rumor.client.cli.common;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import org.jspecify.annotations.NullMarked;

/// Links functions of the C library. This module compiles for Java 17, which lacks `java.lang.foreign`, but the
/// launcher runs a newer Java.
@NullMarked
final class CLibrary {

    private CLibrary() {}

    /// The handle ignores the result of the function.
    ///
    /// @param parameters the names of constants in `ValueLayout`
    static MethodHandle function(String name, String... parameters) throws ReflectiveOperationException {
        Object layouts = Array.newInstance(type("MemoryLayout"), parameters.length);
        for (int k = 0; k < parameters.length; k++) {
            Array.set(layouts, k, constant("ValueLayout", parameters[k]));
        }
        Object signature = type("FunctionDescriptor")
                .getMethod("ofVoid", layouts.getClass())
                .invoke(null, layouts);
        Object options = Array.newInstance(type("Linker$Option"), 0);
        return (MethodHandle) type("Linker")
                .getMethod("downcallHandle", type("MemorySegment"), type("FunctionDescriptor"), options.getClass())
                .invoke(linker(), address(name), signature, options);
    }

    static Object address(String function) throws ReflectiveOperationException {
        Object library = type("Linker").getMethod("defaultLookup").invoke(linker());
        return type("SymbolLookup").getMethod("findOrThrow", String.class).invoke(library, function);
    }

    static Object constant(String type, String name) throws ReflectiveOperationException {
        return type(type).getField(name).get(null);
    }

    private static Object linker() throws ReflectiveOperationException {
        return type("Linker").getMethod("nativeLinker").invoke(null);
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("java.lang.foreign." + name);
    }
}
