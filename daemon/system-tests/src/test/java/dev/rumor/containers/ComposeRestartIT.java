package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The named daemons of `compose.yaml` keep their data and their cluster.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("compose")
class ComposeRestartIT {

    private static final String UP = "docker compose up --detach n1 n2 n3 n4 n5";

    @Test
    void recordsKeysAndMembersSurviveTheEngineAndDown(RumorImage image) throws IOException {
        try (PrivateEngine engine = new PrivateEngine()) {
            engine.start();
            engine.load(image);
            try (Compose compose = new Compose(Compose.VERSION_2, Checkout.ROOT.resolve("compose.yaml"), image.name())
                    .with("DOCKER_HOST", engine.host())) {
                compose.type(UP);
                List<String> members = awaitMembers(compose, 5);
                compose.type("docker compose exec n1 rumor broadcast --wait all --within 5m first");
                compose.type("docker compose exec n2 rumor set --wait all --within 5m flag on");

                engine.stop();
                engine.start();
                assertThat(awaitMembers(compose, 5)).isEqualTo(members);
                compose.type("docker compose exec n1 rumor broadcast --wait all --within 5m second");

                compose.type("docker compose down; " + UP);
                assertThat(awaitMembers(compose, 5)).isEqualTo(members);
                assertThat(compose.type("docker compose exec n4 rumor read")).isEqualTo("first\nsecond");
                assertThat(compose.type("docker compose exec n5 rumor get flag"))
                        .isEqualTo("on");

                compose.type("docker compose rm --stop --force n5; docker compose run --rm admin evict n5 --yes");
                assertThat(awaitMembers(compose, 4)).isEqualTo(members.subList(0, 4));
            }
        }
    }

    private static List<String> awaitMembers(Compose compose, int count) {
        return Members.awaitConnected(count, command -> compose.type("docker compose exec n1 rumor " + command));
    }
}
