package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutClientTest {

    private static final String REFUSAL_OF_0_4 =
            "the value of 'a.json' lacks the format of its extension: at line 1, column 2: the text is not UTF-8";

    @Test
    void aDaemonThatChecksASkippedKeyNeedsAnUpgrade() {
        RolloutClient client = new RolloutClient(Address.parse("127.0.0.1:1"), (request, time) -> {
            throw RumorException.of(ErrorCode.INVALID, REFUSAL_OF_0_4);
        });
        DeployPlan plan = DeployPlan.of(List.of());

        assertThatThrownBy(() -> client.deploy(plan, List.of("*.json"), false))
                .hasFieldOrPropertyWithValue("code", ErrorCode.NEEDS_UPGRADE);
        assertThatThrownBy(() -> client.deploy(plan, List.of("*.toml"), false)).hasMessage(REFUSAL_OF_0_4);
    }
}
