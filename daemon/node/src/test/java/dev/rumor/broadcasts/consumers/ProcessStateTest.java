package dev.rumor.broadcasts.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ClientProcess.Lease;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProcessStateTest {

    private long now;

    private ProcessState connect(Lease lease) {
        ClientProcess process = new ClientProcess(1, "", true, 4711, lease);
        ProcessState state = new ProcessState(process, () -> now);
        state.connected(process, "10.0.0.5");
        return state;
    }

    private ProcessState lease(Lease lease) {
        ProcessState state = connect(lease);
        assertThat(state.renew(now, true)).isTrue();
        return state;
    }

    private void pass(ProcessState state, int seconds) {
        for (int k = 0; k < seconds; k++) {
            now += Duration.ofSeconds(1).toNanos();
            state.tick();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "SHOWN"})
    void silenceDoesNotEndAConnectedProgram(Lease lease) {
        ProcessState state = connect(lease);
        assertThat(state.doubt()).isEmpty();

        pass(state, 7_200);

        assertThat(state.hasEnded()).isFalse();
        assertThat(state.doubt()).contains("process 4711 at 10.0.0.5 has been silent for 2 h");
        state.heard();
        assertThat(state.doubt()).isEmpty();
    }

    @Test
    void aCacheEndsWithItsLeaseAndGetsNoLaterOne() {
        ProcessState state = lease(Lease.ENFORCED);
        pass(state, 6);
        assertThat(state.hasEnded()).isFalse();

        long asked = now;
        pass(state, 1);

        assertThat(state.hasEnded()).isTrue();
        assertThat(state.renew(asked, true)).isFalse();
        assertThat(state.holdsLease()).isFalse();
    }

    @Test
    void aCacheThatKeepsUpRemainsAlthoughItsDaemonGrantsNoLease() {
        ProcessState state = connect(Lease.ENFORCED);
        for (int k = 0; k < 10; k++) {
            pass(state, 2);
            state.renew(now, false);
        }
        assertThat(state.hasEnded()).isFalse();
        assertThat(state.holdsLease()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"SHOWN", "ENFORCED"})
    void aClosedSocketEndsNoLease(Lease lease) {
        ProcessState state = lease(lease);
        state.disconnected(true);
        pass(state, 6);
        assertThat(state.mayRun()).isTrue();

        pass(state, 1);
        assertThat(state.hasEnded()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"SHOWN", "ENFORCED"})
    void theWordOfAProcessEndsItAtOnce(Lease lease) {
        ProcessState state = lease(lease);
        state.ending();
        assertThat(state.hasEnded()).isTrue();
        assertThat(state.holdsLease()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"SHOWN", "ENFORCED"})
    void aLeaseOutlastsItsDaemon(Lease lease) {
        ProcessState before = lease(lease);
        before.disconnected(true);

        ProcessState state = new ProcessState(before.save(), true, () -> now);
        pass(state, 6);

        assertThat(state.holdsLease()).isTrue();
        assertThat(state.hasEnded()).isFalse();
    }

    @Test
    void aProgramCountsWhileItCallsWithRefusedCredentials() {
        ProcessState state = connect(Lease.SHOWN);
        state.disconnected(false);
        for (int k = 0; k < 10; k++) {
            pass(state, 20);
            state.refused();
        }
        assertThat(state.hasEnded()).isFalse();
        assertThat(state.doubt()).contains("process 4711 at 10.0.0.5 calls with credentials that are refused");

        pass(state, ProcessState.RETURN_SECONDS + 1);
        assertThat(state.hasEnded()).isTrue();
    }

    @Test
    void aLostSidecarCountsLikeACrashedOneUntilItHasASuccessor() {
        ProcessState state = new ProcessState(new ClientProcess(1, "web-1/a", true), () -> now);
        state.disconnected(false);
        pass(state, 300);
        state.joinedBy(new ClientProcess(3, "web-1/b", true));
        assertThat(state.hasEnded()).isFalse();

        state.joinedBy(new ClientProcess(5, "web-1/a", true));
        assertThat(state.hasEnded()).isTrue();
    }

    @Test
    void anEntryIsACacheOnlyIfAllItsProcessesAre() {
        ProcessState cache = connect(Lease.ENFORCED);
        ProcessState plain = connect(Lease.NONE);
        assertThat(ProcessState.leaseOf(List.of(cache))).isEqualTo(Lease.ENFORCED);
        assertThat(ProcessState.leaseOf(List.of(cache, plain))).isEqualTo(Lease.SHOWN);
        assertThat(ProcessState.leaseOf(List.of(plain))).isEqualTo(Lease.NONE);
    }
}
