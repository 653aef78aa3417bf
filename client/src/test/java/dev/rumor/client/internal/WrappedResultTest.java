package dev.rumor.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.RecordId;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WrappedResultTest {

    private int last;

    private static Stream<Method> all() {
        return Stream.of(ClusterResults.class, DiagnosisResults.class, KeyResults.class)
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(each -> Modifier.isStatic(each.getModifiers()));
    }

    /// An observer converts its arguments, so it has a test of its own.
    static Stream<Method> factories() {
        return all().filter(each -> each.getReturnType() != MemberDiagnosis.Observer.class);
    }

    @ParameterizedTest
    @MethodSource("factories")
    void aResultHasEachValueThatItWasCreatedWith(Method factory) throws Exception {
        Object[] arguments = arguments(factory);
        Object result = factory.invoke(null, arguments);

        List<Object> fields = new ArrayList<>();
        for (Method each : result.getClass().getMethods()) {
            if (each.getParameterCount() == 0 && each.getDeclaringClass() == result.getClass()) {
                fields.add(each.invoke(result));
            }
        }
        assertThat(fields).contains(arguments);
        assertThat(result)
                .isEqualTo(factory.invoke(null, arguments))
                .isNotEqualTo(factory.invoke(null, arguments(factory)));
    }

    @Test
    void anObserverLacksTheTimesThatAreUnknown() {
        assertThat(DiagnosisResults.observer("n3", "lost", 1_000, 250))
                .returns(Optional.of(Instant.ofEpochSecond(1)), MemberDiagnosis.Observer::lastHeard)
                .returns(Optional.of(Duration.ofNanos(250_000)), MemberDiagnosis.Observer::roundTrip);
        assertThat(DiagnosisResults.observer("n4", "broken", 0, 0))
                .returns(Optional.empty(), MemberDiagnosis.Observer::lastHeard)
                .returns(Optional.empty(), MemberDiagnosis.Observer::roundTrip);
    }

    private Object[] arguments(Method factory) {
        return Stream.of(factory.getGenericParameterTypes()).map(this::sample).toArray();
    }

    /// Each number and text differs from all earlier ones.
    private Object sample(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] parts = generic.getActualTypeArguments();
            Object first = sample(parts[0]);
            return generic.getRawType() == Map.class
                    ? Map.of(first, sample(parts[1]))
                    : generic.getRawType() == List.class ? List.of(first) : Optional.of(first);
        }
        Class<?> plain = (Class<?>) type;
        int number = ++last;
        Map<Class<?>, Object> simple = Map.of(
                String.class,
                "text " + number,
                int.class,
                number,
                long.class,
                (long) number,
                boolean.class,
                true,
                Duration.class,
                Duration.ofMillis(number),
                Instant.class,
                Instant.ofEpochMilli(number),
                RecordId.class,
                new RecordId("n1~00000a", number));
        if (simple.containsKey(plain)) {
            return simple.get(plain);
        }
        return plain.isEnum() ? plain.getEnumConstants()[number % plain.getEnumConstants().length] : create(plain);
    }

    private Object create(Class<?> type) {
        Method factory =
                all().filter(each -> each.getReturnType() == type).findFirst().orElseThrow();
        try {
            return factory.invoke(null, arguments(factory));
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
