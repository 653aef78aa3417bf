package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DisputedRemovalTest {

    private static TestHost start(String name, Duration forgetAfter) {
        return TestHost.secured(
                TestHost.settings(name).withForgetAfter(false, forgetAfter), new TestSignatures(name, false));
    }

    /// In a tree, a member closes a link that it does not need after a few seconds.
    @Test
    void aRemovalThatNobodyConfirmsEndsAlthoughEachLinkToTheMemberIsShort() {
        TestHost remover = start("remover", Duration.ofSeconds(5));
        TestHost other = start("other", Duration.ofDays(1));
        TestHost member = start("member", Duration.ofDays(1));
        TestHost.connect(1, other, remover);
        TestHost.connect(2, member, remover);
        TestHost.connect(3, member, other);
        TestHost.pass(Duration.ofSeconds(5), remover, other, member);
        member.disconnect(2);
        member.disconnect(3);
        TestHost.pass(Duration.ofMinutes(1), remover, other, member);
        assertThat(remover.node.status().members()).hasSize(2);
        assertThat(other.node.status().members()).hasSize(3);

        for (long link = 10; link < 22; link++) {
            TestHost.connect(link, member, remover);
            TestHost.pass(Duration.ofSeconds(5), remover, other, member);
            member.disconnect(link);
        }

        assertThat(remover.node.status().members()).hasSize(3);
    }
}
