package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Checks the arguments of the public API, so that an exception names the parameter and precedes any request.
@NullMarked
final class Arguments {

    private Arguments() {}

    static <T> T required(@Nullable T value, String parameter) {
        if (value == null) {
            throw new NullPointerException(parameter + " must not be null");
        }
        return value;
    }

    static <T> List<T> allRequired(@Nullable List<T> values, String parameter) {
        List<T> list = required(values, parameter);
        for (T each : list) {
            if (each == null) {
                throw new NullPointerException("the elements of " + parameter + " must not be null");
            }
        }
        return list;
    }
}
