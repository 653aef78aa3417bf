package dev.rumor.client.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.state.InstanceList;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyWrites;
import java.io.IOException;
import java.util.HexFormat;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// ACLs need the runtime of the program, while the tests of its commands also run on Java 17.
@EnabledOnOs(OS.LINUX)
class FileAclTest extends FileSetScenario {
    private static final String ACCESS = "system.posix_acl_access";

    /// As after `chmod 600` and `setfacl -m u:USER:r`: the mask shows as the mode 640, but the group may not read.
    private String list(int mask) throws IOException {
        String user = "%08x".formatted(Integer.reverseBytes(FileAccess.of(home).user()));
        return "02000000" + "01000600ffffffff" + "02000400" + user + "04000000ffffffff"
                + "10000%d00ffffffff".formatted(mask) + "20000000ffffffff";
    }

    private void grant(String path, String attribute) throws IOException {
        ExtendedAttributes.set(home.resolve(path), attribute, HexFormat.of().parseHex(list(4)));
    }

    private String listOf(String path) throws IOException {
        return ExtendedAttributes.get(home.resolve(path), ACCESS)
                .map(HexFormat.of()::formatHex)
                .orElse("");
    }

    @Test
    void aFileKeepsItsListWhenItIsReplacedOrReturns() throws Exception {
        start("");
        apply("key=1");
        grant("main/key", ACCESS);
        Object before = inode("main/key");
        apply("key=2");

        assertThat(inode("main/key")).isNotEqualTo(before);
        assertThat(listOf("main/key")).isEqualTo(list(4));
        assertThat(mode("main/key")).isEqualTo("640");

        apply("other=1");
        start("");
        apply("key=3");
        assertThat(listOf("main/key")).isEqualTo(list(4));
    }

    @Test
    void aChosenModeLimitsTheList() throws Exception {
        start("");
        apply("key=1");
        grant("main/key", ACCESS);
        start("600");
        apply("key=2");

        assertThat(listOf("main/key")).isEqualTo(list(0));
        assertThat(mode("main/key")).isEqualTo("600");
    }

    @Test
    void onlyANewFileGetsTheDefaultListOfItsDirectory() throws Exception {
        run("mkdir main; echo 0 >main/old; chmod 640 main/old");
        grant("main", "system.posix_acl_default");
        start("");
        apply("old=1 new=1");

        assertThat(listOf("main/new")).isEqualTo(list(4));
        assertThat(listOf("main/old")).isEmpty();

        files.restoreOriginals();
        assertThat(home.resolve("main/old")).hasContent("0");
        assertThat(listOf("main/old")).isEmpty();
        assertThat(mode("main/old")).isEqualTo("640");
    }

    @Test
    void aWatcherKeepsTheListToo() throws Exception {
        run("mkdir main; echo 0 >main/key");
        grant("main/key", ACCESS);
        try (KeyFiles watched = KeyFiles.open(home.resolve("main"), "", new AccessOptions(), log::add)) {
            watched.prepare(new KeyState(
                    "", new TreeMap<>(contents("key=1")), true, "", "", 0, KeyWrites.NONE, InstanceList.NONE));
            watched.write();
            assertThat(listOf("main/key")).isEqualTo(list(4));
            watched.restore();
        }

        assertThat(home.resolve("main/key")).hasContent("0");
        assertThat(listOf("main/key")).isEqualTo(list(4));
    }
}
