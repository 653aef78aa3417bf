package dev.rumor.net;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.NullMarked;

/// Finds the functions of the C library for which Java has no counterpart.
@NullMarked
public final class NativeFunctions {

    private NativeFunctions() {}

    @SuppressWarnings("restricted")
    public static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
    }
}
