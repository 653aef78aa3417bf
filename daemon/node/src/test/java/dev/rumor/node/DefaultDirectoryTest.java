package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultDirectoryTest {

    @TempDir
    private Path state;

    private Path cluster() {
        return state.resolve("default");
    }

    private DefaultDirectory host(String name, boolean joins) {
        return new DefaultDirectory(cluster(), name, Optional.empty(), joins, false);
    }

    private DefaultDirectory named(String host, String name) {
        return new DefaultDirectory(cluster(), host, Optional.of(name), false, false);
    }

    /// Returns the name of the node.
    private static String start(DefaultDirectory place) throws IOException {
        Path path = place.path();
        try (DataDirectory directory = place.open(path, path.getFileName().toString())) {
            return directory.name();
        }
    }

    private void run(String name, String... keys) throws IOException {
        try (TestNodes nodes = new TestNodes()) {
            Rumor node = nodes.startDurable(name, cluster());
            for (String key : keys) {
                node.set(key, new byte[1]).join();
            }
        }
    }

    private void note(String name, String text) throws IOException {
        Files.writeString(cluster().resolve(name).resolve(NameSource.FILE), text);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostKeepsItsNodeThroughEachRename(boolean joins) throws IOException {
        start(named("first", "n1"));
        assertThat(start(host("first", joins))).isEqualTo("first");

        assertThat(start(host("second", joins))).isEqualTo("first");
        assertThat(start(host("third", joins))).isEqualTo("first");
        assertThat(start(named("third", "n2"))).isEqualTo("n2");
    }

    @Test
    void aNameThatFollowsTheHostIsRefusedAfterARename() throws IOException {
        start(named("first", "first"));

        assertThatThrownBy(() -> start(named("second", "second"))).hasMessageContaining("start with --name first");
    }

    @Test
    void aNewHostGetsItsNameTogetherWithItsSeedsUnlessItHasKeys() throws IOException {
        start(host("ubuntu", false));
        run("ubuntu");
        assertThat(host("web1", true).path()).hasFileName("web1");
        host("web1", true).check(cluster().resolve("web1"));

        run("ubuntu", "key");
        assertThat(start(host("web1", true))).isEqualTo("ubuntu");
    }

    @Test
    void aCloneNeverTakesTheNodeOfItsImageAndFoundsNoClusterBesideKeys() throws IOException {
        run("image");
        note("image", "host 1 1 joined\n");
        host("clone", false).check(cluster().resolve("clone"));

        run("image", "key");
        assertThatThrownBy(() -> start(host("clone", false))).hasMessageContaining("start with --name image");
        assertThat(start(host("image", true))).isEqualTo("image");
        assertThat(start(host("clone", true))).isEqualTo("clone");
    }

    @Test
    void aCopyOfTheFilesIsAClone() throws IOException {
        start(host("image", true));
        Path copy = Files.createDirectories(state.resolve("copy/image"));
        for (String file : new String[] {"node", NameSource.FILE}) {
            Files.copy(cluster().resolve("image").resolve(file), copy.resolve(file));
        }

        assertThat(start(new DefaultDirectory(copy.getParent(), "clone", Optional.empty(), true, false)))
                .isEqualTo("clone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dataOfAnEarlierReleaseNeedsADecisionOnce(boolean joins) throws IOException {
        run("first", "key");
        Path second = cluster().resolve("second");

        assertThatThrownBy(() -> start(host("second", joins)))
                .hasMessageContainingAll("start with --name first", "once with --data-dir " + second);
        assertThat(second).doesNotExist();
        assertThat(start(named("second", "n2"))).isEqualTo("n2");
        DataDirectory.open(second, "second").close();
        assertThat(start(host("second", joins))).isEqualTo("second");
    }

    @Test
    void dataOfAnEarlierReleaseFollowsARenameAfterTheUpgrade() throws IOException {
        run("first", "key");
        start(host("first", false));

        assertThat(start(host("second", false))).isEqualTo("first");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "host ", "host 12", "\uFEFFoption", "\0\0\0"})
    void aDamagedNoteIsNoPermissionToStartEmpty(String text) throws IOException {
        start(host("first", false));
        note("first", text);

        assertThatThrownBy(() -> start(host("second", false))).hasMessageContaining("--name first");
    }

    @Test
    void aTransientNodeWithSeedsBecomesANewMemberAndOthersDoNotGuess() throws IOException {
        start(host("first", true));
        assertThat(start(new DefaultDirectory(cluster(), "second", Optional.empty(), true, true)))
                .isEqualTo("second");

        assertThatThrownBy(() -> start(host("third", true))).hasMessageContainingAll("first, second", "OLD-NAME");
    }

    @Test
    void aRestoreIntoTheStateDirectoryIsNotOverlooked() throws IOException {
        DataDirectory.open(state, "n1").close();

        assertThatThrownBy(() -> start(named("host", "n1")))
                .hasMessageContaining("start with --data-dir " + state + ";");
    }
}
