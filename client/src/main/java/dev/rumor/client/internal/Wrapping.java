package dev.rumor.client.internal;

import com.google.protobuf.Message;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Converts between a [WrappedResult] and its content, for the modules that cannot call its constructor.
@NullMarked
public final class Wrapping {

    private static final ClassValue<Constructor<?>> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> type) {
            if (Contents.Of.class.isAssignableFrom(type)) {
                ParameterizedType of = (ParameterizedType) type.getGenericInterfaces()[0];
                return get((Class<?>) of.getActualTypeArguments()[0]);
            }
            Constructor<?> only = type.getDeclaredConstructors()[0];
            only.setAccessible(true);
            return only;
        }
    };

    private Wrapping() {}

    /// @param type has one constructor, which takes the content
    /// @throws IllegalArgumentException if the result refuses the content
    public static <C, R extends WrappedResult<C>> R wrap(Class<R> type, C content) {
        return type.cast(create(type, content));
    }

    /// @param type the class of a result, or of its [Contents.Of]
    static Object create(Class<?> type, Object content) {
        try {
            return CONSTRUCTORS.get(type).newInstance(content);
        } catch (ReflectiveOperationException e) {
            throw e instanceof InvocationTargetException && e.getCause() instanceof RuntimeException refusal
                    ? refusal
                    : new IllegalStateException("cannot create a " + type.getSimpleName(), e);
        }
    }

    public static <M extends Message> M message(WrappedResult<M> result) {
        return result.content;
    }

    public static <M extends Message> List<M> messages(List<? extends WrappedResult<M>> results) {
        return results.stream().map(result -> result.content).toList();
    }

    /// Creates a class of the public package that applications must not see.
    static <T> T hidden(String name, Class<T> type) {
        try {
            return type.cast(
                    CONSTRUCTORS.get(Class.forName("dev.rumor.client." + name)).newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the client library is incomplete", e);
        }
    }
}
