package dev.rumor.services.checks;

import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.RegistrationCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The latest result of each check of this member, also if the node cannot store it. Any thread can read them.
public final class CheckResults {

    /// @param began the [System#nanoTime] at the start of the run, or of the report; empty for a stored status,
    ///     and for a passing check whose failures have not reached their threshold
    /// @param service the name of the service; empty for a check of the member, or of an instance in maintenance
    /// @param period the interval or the TTL; zero until the check has started
    public record Latest(CheckState state, OptionalLong began, String service, Duration period) {

        public boolean beganAfter(long nanoTime) {
            return began.isPresent() && began.getAsLong() - nanoTime >= 0;
        }
    }

    private final Map<String, Latest> results = new ConcurrentHashMap<>();
    private final Map<String, Latest> failures = new ConcurrentHashMap<>();

    /// See [Latest#service], by the id of the instance.
    private final Map<String, String> services = new ConcurrentHashMap<>();

    private volatile boolean isComplete;
    private volatile Runnable listener = () -> {};

    CheckResults() {}

    /// @param stored returns the entries of this member with a prefix. They replace the results until the checks
    ///     have started, which happens shortly after the node has become ready
    public List<Latest> all(Function<String, Stream<byte[]>> stored) {
        return isComplete
                ? List.copyOf(results.values())
                : stored.apply(RegistrationStore.PREFIX)
                        .flatMap(CheckResults::decode)
                        .filter(check -> !check.state().isMaintenance())
                        .toList();
    }

    private static Stream<Latest> decode(byte[] entry) {
        try {
            Registration stored = RegistrationCodec.decode(entry, encrypted -> Optional.empty());
            return stored.checks().stream().map(check -> latest(check, activeService(stored), OptionalLong.empty()));
        } catch (IllegalArgumentException loggedByTheCatalogue) {
            return Stream.empty();
        }
    }

    public Optional<Latest> latest(String id) {
        return Optional.ofNullable(results.get(id));
    }

    /// A check can pass again before the reader has seen its failure.
    public Optional<Latest> lastFailure(String id) {
        return Optional.ofNullable(failures.get(id));
    }

    /// The listener follows each result, and must not block.
    public void setListener(Runnable newListener) {
        listener = newListener;
    }

    public void complete() {
        isComplete = true;
    }

    private static Latest latest(Registration.Check check, String service, OptionalLong began) {
        Duration period = Optional.ofNullable(check.definition())
                .map(each -> each.ttl().isZero() ? each.interval() : each.ttl())
                .orElse(Duration.ZERO);
        return new Latest(check.state(), began, service, period);
    }

    private static String activeService(Registration owner) {
        return owner.states().stream().anyMatch(CheckState::isMaintenance) ? "" : owner.serviceName();
    }

    public void registrationChanged(Optional<Registration> before, Optional<Registration> after) {
        before.ifPresent(each -> services.remove(each.id()));
        after.ifPresent(each -> {
            String service = activeService(each);
            services.put(each.id(), service);
            each.checks()
                    .forEach(check -> results.computeIfPresent(
                            check.id(), (id, old) -> new Latest(old.state, old.began, service, old.period)));
        });
    }

    void put(Registration.Check check, OptionalLong began) {
        CheckState state = check.state();
        Latest result = latest(check, services.getOrDefault(state.serviceId(), ""), began);
        if (state.status() != CheckStatus.PASSING && began.isPresent()) {
            failures.put(state.id(), result);
        }
        results.put(state.id(), result);
        listener.run();
    }

    void remove(String id) {
        results.remove(id);
        failures.remove(id);
        listener.run();
    }
}
