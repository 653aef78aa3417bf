package dev.rumor.client.shared;

import dev.rumor.client.DeployResult;
import dev.rumor.client.RolloutReport;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutReply;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import org.jspecify.annotations.NullMarked;

/// Lets the node wrap and unwrap the messages of results, which have no public constructor.
@NullMarked
public final class RolloutResults {

    private RolloutResults() {}

    public static RolloutReport report(RolloutInfo message) {
        return wrap(RolloutReport.class, message);
    }

    public static DeployResult result(RolloutReply message) {
        return wrap(DeployResult.class, message);
    }

    public static RolloutInfo message(RolloutReport report) {
        return (RolloutInfo) read(report, "info");
    }

    public static RolloutReply message(DeployResult result) {
        return (RolloutReply) read(result, "reply");
    }

    private static <T> T wrap(Class<T> type, Object message) {
        try {
            Constructor<T> constructor = type.getDeclaredConstructor(message.getClass());
            constructor.setAccessible(true);
            return constructor.newInstance(message);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a " + type.getSimpleName(), e);
        }
    }

    private static Object read(Object result, String name) {
        try {
            Field field = result.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(result);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the message of a result", e);
        }
    }
}
