package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.api.NewRecord;
import dev.rumor.http.HttpError;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BatchJsonTest {

    private static List<NewRecord> parse(String json) {
        return BatchJson.parse(json.replace('`', '"').getBytes(UTF_8));
    }

    private static void assertInvalid(byte[] body, String words) {
        assertThatThrownBy(() -> BatchJson.parse(body))
                .isInstanceOfSatisfying(
                        HttpError.class, error -> assertThat(error.status()).isEqualTo(400))
                .hasMessageContaining(words);
    }

    @Test
    void aRecordHasTextOrBytesAndAnOptionalTopic() {
        List<NewRecord> records = parse("\uFEFF[\r\n{`payload`:`ä\\n\\ud83d\\ude00\\u0000`,`topic`:`größe`},\r\n"
                + "{`topic`:null,`payload`:null,`payload_base64`:`AP\\/+`},{`payload`:``},{`payload_base64`:``}]\r\n");
        assertThat(records).extracting(NewRecord::topic).containsExactly("größe", "", "", "");
        assertThat(records)
                .extracting(NewRecord::payload)
                .containsExactly("ä\n😀\0".getBytes(UTF_8), new byte[] {0, -1, -2}, new byte[0], new byte[0]);
    }

    @Test
    void charactersAreCompleteAcrossTheBuffersOfTheParser() {
        String text = "aä€😀".repeat(20_000);
        assertThat(parse("[{`payload`:`" + text + "`}]").getFirst().payload()).isEqualTo(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ""                                          | must be a JSON array
        {`payload`:`a`}                             | must be a JSON array
        []                                          | 1 to 4096 records, not 0
        [                                           | not valid JSON at line 1
        [{`payload`:`a`}                            | not valid JSON at line 1
        [{`payload`:`a                              | not valid JSON at line 1
        [{`payload_base64`:`AA                      | not valid JSON at line 1
        [{`payload`:`a`},]                          | not valid JSON at line 1
        [{`payload`:`a`}] x                         | not valid JSON at line 1
        [{`payload`:`a`}][{`payload`:`b`}]          | unexpected JSON after the array
        [{`payload`:`a`},null]                      | index 1: it must be a JSON object
        [{`payload`:`a`},{`topic`:`t`}]             | index 1: it needs 'payload' or 'payload_base64'
        [{`payload`:null}]                          | index 0: it needs 'payload' or 'payload_base64'
        [{`payload`:``,`payload_base64`:``}]        | cannot be combined
        [{`payload`:`a`,`payload`:`b`}]             | 'payload' occurs twice
        [{`topic`:null,`topic`:`t`,`payload`:`a`}]  | 'topic' occurs twice
        [{`payload`:`a`,`topik`:`t`}]               | unknown field 'topik'; the fields are topic,
        [{`payload`:{`a`:1}}]                       | 'payload' must be a string
        [{`payload`:`a`,`topic`:7}]                 | 'topic' must be a string
        [{`payload_base64`:`a-b_`}]                 | not valid Base64
        [{`payload`:`\\ud83d`}]                     | 'payload' contains half of a surrogate pair
        [{`payload`:`a`,`topic`:`\\ude00x`}]        | 'topic' contains half of a surrogate pair
        """)
    void anInvalidBodyIsRefusedWithItsCause(String json, String words) {
        assertInvalid(json.replace('`', '"').getBytes(UTF_8), words);
    }

    /// A stray byte, an overlong form, an encoded surrogate, and an incomplete character.
    @ParameterizedTest
    @ValueSource(strings = {"\u00ff", "\u00c0\u0080", "\u00ed\u00a0\u0080", "\u00e2\u0082"})
    void invalidUtf8IsRefused(String bytes) {
        assertInvalid(("[{\"payload\":\"" + bytes + "\"}]").getBytes(ISO_8859_1), "not valid UTF-8");
        assertInvalid(("[{\"payload\":\"\"}]" + bytes).getBytes(ISO_8859_1), "not valid UTF-8");
    }

    @Test
    void utf16IsRefused() {
        assertInvalid("[{\"payload\":\"a\"}]".getBytes(UTF_16), "not valid UTF-8");
    }

    @Test
    void theRecordsAndTheBytesOfATopicAreLimited() {
        String full = String.join(",", Collections.nCopies(4_096, "{`payload`:``}"));
        assertThat(parse("[" + full + "]")).hasSize(4_096);
        assertThatThrownBy(() -> parse("[" + full + ",{`payload`:``}]")).hasMessageContaining("the limit is 4096");
        assertThat(parse("[{`payload`:``,`topic`:`" + "€".repeat(85) + "`}]")).hasSize(1);
        assertThatThrownBy(() -> parse("[{`payload`:``,`topic`:`" + "ä".repeat(128) + "`}]"))
                .hasMessageContaining("the topic has 256 bytes, and the limit is 255");
    }
}
