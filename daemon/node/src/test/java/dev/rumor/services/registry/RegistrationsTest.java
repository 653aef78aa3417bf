package dev.rumor.services.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.api.ServiceMemory;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.internal.Contents;
import dev.rumor.wire.entries.Registration;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegistrationsTest {

    /// All instances share these objects, so the test needs little of the memory that it counts.
    private static final List<Registration.Check> CHECKS = Collections.nCopies(
            256,
            new Registration.Check(
                    new Contents.OfCheckState("c", "c", "ttl", CheckStatus.PASSING, "", "", "").result(),
                    CheckDefinition.ttl(Duration.ofHours(1)),
                    false,
                    false));

    private final Registrations stored = new Registrations();

    private void fill(long memory, boolean isFromFile) {
        List<Registration.Check> checks = CHECKS.stream()
                .map(each -> new Registration.Check(each.state(), each.definition(), false, isFromFile))
                .toList();
        while (stored.memory() <= memory) {
            stored.put(new Registration(
                    ServiceDefinition.of("s" + stored.instanceCount(), 1), isFromFile, Map.of(), checks));
        }
    }

    private Registrations request() {
        Registrations draft = stored.draft();
        draft.put(new Registration(ServiceDefinition.of("web", 1), false, Map.of(), List.of()));
        draft.requireMemory();
        return draft;
    }

    @Test
    void filesLeaveTheQuotaOfRequestsUntilTheTotalIsReached() {
        fill(ServiceMemory.MAX_REQUESTED, true);
        assertThat(request().get("web")).isPresent();
        fill(ServiceMemory.MAX_FROM_FILES, true);
        assertThatThrownBy(this::request).hasMessage(ServiceMemory.describeExcess(ServiceMemory.MAX_FROM_FILES));
    }

    @Test
    void requestsHaveTheirOwnQuota() {
        fill(ServiceMemory.MAX_REQUESTED, false);
        assertThatThrownBy(this::request).hasMessage(ServiceMemory.describeExcess(ServiceMemory.MAX_REQUESTED));
    }
}
