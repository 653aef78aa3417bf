package dev.rumor.protocol.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Hello;
import dev.rumor.protocol.version.ClusterVersion;
import org.junit.jupiter.api.Test;

class LinkHandshakeTest {

    private final LinkHandshake handshake = identified(1, "a").handshake();

    private static Link identified(long id, String name) {
        Link link = new Link(id, false, 0);
        link.handshake()
                .identified(new Hello(
                        "test",
                        Message.PROTOCOL,
                        new Origin(name, 1),
                        id,
                        1,
                        false,
                        0,
                        "",
                        ClusterVersion.LOWEST,
                        null));
        return link;
    }

    @Test
    void only_an_identified_peer_is_accepted_and_only_once() {
        assertThatThrownBy(new LinkHandshake()::accepted).isInstanceOf(AssertionError.class);
        handshake.accepted();
        assertThat(handshake.isAccepted()).isTrue();
        assertThatThrownBy(handshake::accepted).isInstanceOf(AssertionError.class);
    }

    @Test
    void a_disputed_peer_is_never_accepted() {
        handshake.disputed();
        assertThatThrownBy(handshake::accepted).isInstanceOf(AssertionError.class);
    }

    @Test
    void a_higher_version_has_to_be_stated_again() {
        assertThat(handshake.hasStated(ClusterVersion.V0_7)).isFalse();
        handshake.helloSent(ClusterVersion.V0_8);
        assertThat(handshake.hasStated(ClusterVersion.V0_8)).isTrue();
        assertThat(handshake.hasStated(new ClusterVersion(0, 9))).isFalse();
        assertThatThrownBy(() -> handshake.helloSent(ClusterVersion.V0_7)).isInstanceOf(AssertionError.class);
    }

    @Test
    void only_the_ping_for_the_current_rival_counts() {
        handshake.accepted();
        handshake.challenged(identified(2, "a"), 10);
        handshake.challenged(identified(3, "a"), 20);
        assertThat(handshake.answersChallenge(new Message.Pong(2))).isFalse();
        assertThat(handshake.answersChallenge(new Message.Pong(3))).isTrue();
        handshake.challengeEnded();
        assertThat(handshake.answersChallenge(new Message.Pong(3))).isFalse();
        assertThatThrownBy(() -> handshake.challenged(identified(4, "b"), 30)).isInstanceOf(AssertionError.class);
    }
}
