package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.consumers.JobMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JobMessagesTest {

    private static List<String> keys(String pattern) {
        return new ArrayList<>(
                IntStream.range(0, 5_000).mapToObj(pattern::formatted).toList());
    }

    @Test
    void manyKeysBecomeOneForEachFolderAndManifest() {
        List<String> keys = keys("web/a/%d");
        keys.addAll(List.of("web/b/x", "web/a/.rumor-manifest"));

        assertThat(JobMessages.toProtobuf(keys).getKeysList())
                .containsExactlyInAnyOrder("web/a/0", "web/b/x", "web/a/.rumor-manifest");
    }

    @Test
    void manyFoldersBecomeTheirPrefix() {
        assertThat(JobMessages.toProtobuf(keys("web/host-%d/a")).getPrefix()).isEqualTo("web/");
        assertThat(JobMessages.toProtobuf(keys("%d/a")).hasPrefix()).isTrue();
    }
}
