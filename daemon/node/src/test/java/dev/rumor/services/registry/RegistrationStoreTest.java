package dev.rumor.services.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.NodeException;
import dev.rumor.api.ServiceMemory;
import dev.rumor.client.ErrorCode;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RegistrationStoreTest {

    @Test
    void aCancelledRequestKeepsItsMemoryOnlyUntilItsWriteEnds() {
        RegistrationStore store = new RegistrationStore("n1", null, null, Runnable::run);
        CompletableFuture<Void> disk = new CompletableFuture<>();

        store.admit(ServiceMemory.MAX_WAITING, () -> disk).cancel(false);
        assertThat(store.admit(1, CompletableFuture::allOf)).isCompletedExceptionally();

        disk.complete(null);
        assertThat(store.admit(1, CompletableFuture::allOf)).isCompleted();
    }

    @Test
    void waitingRegistrationsHaveLimitedMemory() {
        RegistrationStore store = new RegistrationStore("n1", null, null, Runnable::run);
        CompletableFuture<Void> disk = new CompletableFuture<>();
        assertThat(store.admit(ServiceMemory.MAX_WAITING, () -> disk)).isNotDone();

        assertThat(NodeException.of(store.admit(1, () -> disk).exceptionNow()).code())
                .isEqualTo(ErrorCode.OVERLOADED);

        disk.completeExceptionally(NodeException.stopped());
        assertThat(store.admit(ServiceMemory.MAX_WAITING, CompletableFuture::allOf))
                .isCompleted();
    }
}
