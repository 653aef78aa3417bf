package dev.rumor.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.storage.keys.WatchedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryFormatTest {

    @TempDir
    private Path directory;

    private final List<String> operations = new ArrayList<>();

    private DirectoryFormat open(String nodeFile) throws IOException {
        Files.writeString(directory.resolve("node"), nodeFile);
        return new DirectoryFormat(new WatchedDisk(directory, operations::add));
    }

    @Test
    void loadingAnOlderFormatSavesNothing() throws IOException {
        DirectoryFormat format = open("format=1\nname=n1\n");

        assertThat(format.load()).isEqualTo(ClusterVersion.V0_7);
        format.require(ClusterVersion.V0_7);
        format.save();

        assertThat(operations).isEmpty();
    }

    @Test
    void aRiseNeedsNoFreeSpaceAndKeepsTheOtherBytes() throws IOException {
        DirectoryFormat format = open("# größe\r\nformat = 7\r\nname=n1\r\ncluster-version=0.7\r\n");
        format.require(ClusterVersion.V0_8);
        format.save();

        assertThat(operations).containsExactly("write node", "sync node");
        assertThat(Files.readString(directory.resolve("node")))
                .isEqualTo("# größe\r\nformat = 8\r\nname=n1\r\ncluster-version=0.8\r\n");
    }

    @Test
    void completingADirectoryNeverLowersItsFormat() throws IOException {
        open("format=8\nname=n1").complete();

        assertThat(directory.resolve("node")).hasContent("format=8\nname=n1\ncluster-version=0.8\n");
    }

    @Test
    void aFormatWithASecondDigitReplacesTheWholeFile() throws IOException {
        open("format=9\nname=n1\ncluster-version=0.9\n").write(new ClusterVersion(0, 10));

        assertThat(operations).contains("rename node.new").doesNotContain("write node");
        assertThat(directory.resolve("node")).hasContent("format=10\nname=n1\ncluster-version=0.10\n");
        assertThat(new DirectoryFormat(Disk.of(directory)).load()).isEqualTo(new ClusterVersion(0, 10));
    }
}
