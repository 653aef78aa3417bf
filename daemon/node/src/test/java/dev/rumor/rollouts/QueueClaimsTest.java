package dev.rumor.rollouts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.wire.questions.DeployQueueCodec.Claim;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueClaimsTest {

    private static final Claim OWN = new Claim("app/", 5);

    private long nanos;
    private final QueueClaims claims = new QueueClaims(() -> nanos);

    @Test
    void theLowerTicketGoesFirstWhileBothAsk() {
        claims.add(OWN);
        assertThat(claims.admit(new Claim("app/", 6))).isFalse();
        assertThat(claims.admit(new Claim("", 4))).isTrue();
        assertThat(claims.hold(OWN)).isFalse();
    }

    @Test
    void aHeldClaimBlocksOnlyItsFolderAndOnlyForALimitedTime() {
        claims.add(OWN);
        assertThat(claims.admit(OWN)).isTrue();
        assertThat(claims.hold(OWN)).isTrue();
        assertThat(claims.admit(new Claim("app/", 4))).isFalse();
        assertThat(claims.admit(new Claim("other/", 6))).isTrue();

        nanos += QueueClaims.MAX_HOLD.toNanos();

        assertThat(claims.admit(new Claim("app/", 6))).isTrue();
        assertThat(claims.isHeld(OWN)).isFalse();
    }

    @Test
    void aDeploymentNeedsAnswersFromMostMembersUnlessTheOthersAreTolerated() {
        List<String> silent = List.of("c", "d");
        assertThat(DeployQueue.findSilence(silent, 2, 1)).contains("2 of 4 members did not answer (c, d)");
        assertThat(DeployQueue.findSilence(silent, 2, 2)).isEmpty();
        assertThat(DeployQueue.findSilence(silent, 3, 0)).isEmpty();
        assertThat(DeployQueue.findSilence(List.of(), 1, 0)).isEmpty();
    }
}
