package dev.rumor.client.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class Utf8Test {

    @Test
    void aFileLosesOneMarkAndAValueKeepsIt() throws IOException {
        byte[] bytes = "\uFEFF\uFEFFü\r\n".getBytes(UTF_8);
        assertThat(Utf8.decodeFile(bytes)).isEqualTo("\uFEFFü\r\n");
        assertThat(Utf8.decode(bytes)).contains("\uFEFF\uFEFFü\r\n");
        assertThat(Utf8.decodeFile("\uFEFF".getBytes(UTF_8))).isEmpty();
    }

    @Test
    void anErrorHasThePositionOfTheInvalidByte() {
        assertThatExceptionOfType(InvalidTextException.class)
                .isThrownBy(() -> Utf8.decodeFile("a\r\nb\ncafé".getBytes(ISO_8859_1)))
                .withMessage("line 3: the text is not valid UTF-8")
                .satisfies(e -> assertThat(e.column()).isEqualTo(4));
    }

    @Test
    void joinedFilesLoseOnlyTheMarksAtTheStartOfALine() {
        assertThat(Utf8.withoutMarks("\uFEFFa\r\n\uFEFF b\uFEFF\n \uFEFFc")).isEqualTo("a\r\n b\uFEFF\nc");
    }
}
