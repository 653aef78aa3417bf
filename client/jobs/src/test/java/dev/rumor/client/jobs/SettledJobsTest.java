package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettledJobsTest {
    @TempDir
    private Path home;

    private JobList first;
    private SettledJobs settled;

    @BeforeEach
    void readFirstVersion() throws IOException {
        write("a.toml", "files = ['./a.peb']\ncheck = 'true'");
        write("a.peb", "old");
        first = read();
        settled = new SettledJobs(first);
    }

    private void write(String name, String content) throws IOException {
        Files.writeString(home.resolve(name), content);
    }

    private JobList read() {
        return JobList.read(home, true, Set.of());
    }

    @Test
    void aMissingWrongOrHalfWrittenFileIsIgnoredUntilTwoReadsAgree() throws IOException {
        Files.delete(home.resolve("a.toml"));
        assertThat(settled.add(read())).isEqualTo(first);
        write("a.toml", "files = [");
        assertThat(settled.add(read())).isEqualTo(first);
        write("a.toml", "files = ['./a.peb']\n");
        assertThat(settled.add(read())).isEqualTo(first);
        write("a.toml", "files = ['./a.peb']\ncheck = 'false'");
        assertThat(settled.add(read())).isEqualTo(first);
        assertThat(settled.add(read())).isEqualTo(read()).isNotEqualTo(first);
    }

    @Test
    void anEmptyLocalFileNeedsLonger() throws IOException {
        write("a.peb", "");
        for (int reads = 1; reads < SettledJobs.READS_OF_EMPTY_FILE; reads++) {
            assertThat(settled.add(read())).isEqualTo(first);
        }
        assertThat(settled.add(read())).isEqualTo(read()).isNotEqualTo(first);
    }

    @Test
    void aJobThatKeepsChangingDelaysNoOther() throws IOException {
        write("b.toml", "sources = ['b/']");
        write("a.peb", "1");
        settled.add(read());
        write("a.peb", "2");
        assertThat(settled.add(read()).jobs())
                .containsAllEntriesOf(first.jobs())
                .containsKey("b");
    }
}
