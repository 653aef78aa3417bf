package dev.rumor.client.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class HostTextTest {

    @Test
    void aReplacementThatTheUserHasNotPassedIsDamage() {
        assertThat(HostText.findDamage(new String[] {"set", "k", "Zürich?"})).isEmpty();
        assertThat(HostText.findDamage(new String[] {"set", "k", "Z\ufffdrich"}))
                .hasValueSatisfying(message -> assertThat(message).startsWith("argument 3 is not valid"));
    }

    @Test
    void aProcessGetsOnlyTextThatTheLocaleCanEncode() throws IOException {
        ProcessBuilder process = new ProcessBuilder("echo", "köln");
        HostText.checkEncodable(process, ISO_8859_1);
        assertThatThrownBy(() -> HostText.checkEncodable(process, US_ASCII))
                .hasMessageStartingWith("the command has a character outside US-ASCII");

        process.environment().put("RUMOR_TOPIC", "東京");
        HostText.checkEncodable(process, UTF_8);
        assertThatThrownBy(() -> HostText.checkEncodable(process, ISO_8859_1))
                .hasMessageStartingWith("the variable RUMOR_TOPIC has a character outside ISO-8859-1");
    }
}
