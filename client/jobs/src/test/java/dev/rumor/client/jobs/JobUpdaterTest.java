package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.KeyAttributes;
import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobUpdaterTest extends JobScenario {
    @Test
    void laterSourcesOverrideAndOnlyDifferencesReload() throws IOException {
        set("base/a", "1");
        set("base/b", "2");
        set("zone/a/b", "3");
        set("base/folder/", "");
        update();
        set("base/b", "4");
        update();
        stop();
        update();
        set("zone/a/b", null);
        set("base/a", null);
        update();
        assertThat(reloads()).containsExactly("1 3", "4");
    }

    @Test
    void onlyKeysThatAffectTheFilesAreUsed() throws IOException {
        set("zone/a/v", "2");
        set("base/unread", "x");
        startWithTemplate();
        assertThat(outcome.scope()
                        .affected(List.of("base/v", "base/unread", "zone/a/v", "zone/b/v", "base/.rumor-manifest")))
                .containsExactly("zone/a/v");
    }

    @Test
    void aValueIsNotEvaluated() throws IOException {
        set("zone/a/v", "{{ 1 + 1 }}");
        startWithTemplate();
        assertThat(file("f")).hasContent("{{ 1 + 1 }} a");
    }

    @Test
    void instancesFollowWithTheLastWorkingKeysAlsoAfterARestart() throws IOException {
        startWithTemplate();
        set("base/v", null);
        assertThat(update()).contains("f.peb, line 1", "'v'");
        add("b");
        assertThat(update()).contains("f.peb, line 1");
        stop();
        add("c");
        update();
        assertThat(reloads()).containsExactly("1 a", "1 a b", "1 a b c");
    }

    @Test
    void aFailedReloadIsFollowedByOneForThePreviousFiles() throws IOException {
        startWithTemplate();
        set("base/v", "taken");
        assertThat(update()).startsWith("reload: ");
        add("b");
        update();
        assertThat(reloads()).containsExactly("1 a", "taken a", "1 a", "1 a b");
    }

    @Test
    void aBadInstanceNeitherFreezesChangesNorFailsTheGate() throws IOException {
        startWithTemplate();
        add("invalid", "b");
        set("base/v", "2");
        assertThat(update()).isEmpty();
        assertThat(outcome.problem()).contains("web/n2/invalid");
        assertThat(file("f")).hasContent("2 a b");
    }

    @Test
    void oneUnwritableFileFailsTheWholeSet() throws IOException {
        set("base/a", "1");
        update();
        Files.createFile(Files.createDirectory(file("b")).resolve("other"));
        set("base/a", "2");
        set("base/b", "2");
        assertThat(update()).contains("it is a directory");
        set("base/b", null);
        set("base/../c", "2");
        assertThat(update()).contains("contains '..'");
        assertThat(file("a")).hasContent("1");
        assertThat(reloads()).containsExactly("1");
    }

    @Test
    void aFileThatWasAlreadyRightIsDeletedWithItsKey() throws IOException {
        Files.writeString(Files.createDirectory(file("")).resolve("a"), "1");
        set("base/a", "1");
        update();
        stop();
        set("base/a", null);
        update();
        assertThat(file("a")).doesNotExist();
    }

    @Test
    void aMistypedPatternDeletesNothing() throws IOException {
        startWithTemplate();
        stop();
        settings = "files = ['*.pep']";
        assertThat(update()).contains("no key in base/, zone/a/ matches *.pep");
        assertThat(file("f")).hasContent("1 a");
    }

    @Test
    void theStableFilesReturnEvenIfTheProgramIsDown() throws IOException {
        startWithTemplate();
        stage("base/v", "crash");
        assertThat(update()).isEmpty();
        stop();
        set("base/v", "1");
        assertThat(update()).startsWith("reload: ");
        assertThat(file("f")).hasContent("1 a");
        Files.delete(home.resolve("down"));
        stop();
        assertThat(update()).isEmpty();
        assertThat(reloads()).containsExactly("1 a", "crash a", "1 a", "1 a");
    }

    @Test
    void theFilesOfACompletedRolloutAreTheNextPreviousOnes() throws IOException {
        startWithTemplate();
        stage("base/v", "2");
        update();
        set("base/v", "2");
        state();
        set("base/v", "invalid");
        update();
        assertThat(file("f")).hasContent("2 a");
        assertThat(reloads()).containsExactly("1 a", "2 a");
    }

    @Test
    void anAbortedFirstRolloutReturnsTheFileOfThePackage() throws IOException {
        Files.writeString(Files.createDirectory(file("")).resolve("a"), "package");
        stage("base/a", "1");
        stage("base/b", "2");
        update();
        set("base/a", null);
        set("base/b", null);
        update();
        assertThat(reloads()).containsExactly("1 2", "package");
    }

    @Test
    void onlyARevertStaysWhileTheProgramIsDown() throws IOException {
        startWithTemplate();
        set("base/v", "crash");
        update();
        set("base/v", "2");
        update();
        assertThat(file("f")).hasContent("crash a");
        write("base/v", "1", KeyAttributes.NONE.withRevert(true));
        update();
        assertThat(file("f")).hasContent("1 a");
    }

    @Test
    void theErrorsOfAJobWithSecretsStayPrivate() throws IOException {
        Files.writeString(home.resolve("identity"), "unused");
        settings = "identity = 'identity'\nallow_unsigned = true\n";
        startWithTemplate();
        set("base/v", "invalid-hunter2");
        for (String template : List.of(TEMPLATE, "{{ key(key('v')) }}")) {
            set("base/f.peb", template);
            assertThat(update()).endsWith("/error");
            assertThat(outcome.failure() + outcome.problem() + log).doesNotContain("hunter2");
            assertThat(file(".rumor-watch/error")).content().contains("hunter2");
        }
        for (String path : List.of("f", ".rumor-watch/last-good", ".rumor-watch/output", ".rumor-watch/error")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file(path))))
                    .as(path)
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void anAbortKeepsTheCurrentInstances() throws IOException {
        startWithTemplate();
        stage("base/v", "2");
        update();
        add("b");
        update();
        Files.createFile(home.resolve("down"));
        set("base/v", "1");
        update();
        assertThat(file("f")).hasContent("1 a b");
    }

    @Test
    void theAbortOfAnOverriddenKeyReturnsNothing() throws IOException {
        set("zone/a/v", "1");
        startWithTemplate();
        stage("base/v", "9");
        update();
        set("zone/a/v", "2");
        update();
        set("zone/a/v", "invalid");
        set("base/v", "1");
        update();
        assertThat(reloads()).containsExactly("1 a", "2 a");
    }

    @Test
    void aTemplateThatWorksOnlyWithOneInstanceFails() throws IOException {
        set("base/f.peb", "{% for i in service('web') %}valid in{% endfor %}");
        add("a", "b", "c");
        assertThat(update()).startsWith("check: ");
        assertThat(home.resolve("reloads")).doesNotExist();
    }

    @Test
    void aStoppedProgramGetsValidFilesInsteadOfInvalidOnes() throws IOException {
        add("gone");
        startWithTemplate();
        Files.writeString(home.resolve("refused"), "gone");
        Files.createFile(home.resolve("down"));
        instances.remove("web/n2/gone");
        assertThat(update()).isNotEmpty();
        assertThat(file("f")).hasContent("1 a");
    }

    @Test
    void theReasonNamesAMissingKeyButQuotesNoValue() throws IOException {
        set("zone/a/v", "hunter2");
        startWithTemplate();
        set("base/f.peb", "{{ key('v') | int }}");
        assertThat(update()).isEqualTo("f.peb, line 1: expected a number of at most 18 digits");
        assertThat(outcome.failure().orElseThrow().output()).contains("hunter2");
        set("base/f.peb", "{{ key('v') }}\n{{ key('port') }}");
        assertThat(update()).isEqualTo("f.peb, line 2: the key 'port' is missing");
        set("base/f.peb", "{{ key('v') }}{{ host.tags.rank }}");
        assertThat(update()).isEqualTo("f.peb, line 1: the field 'rank' does not exist");
        set("base/f.peb", "{{ host.tags[key('v')] }}");
        assertThat(update()).isEqualTo("f.peb, line 1: the template has failed");
        assertThat(String.join("\n", log)).contains("--show-values").doesNotContain("hunter2");
    }

    @Test
    void theReasonHasTheRemedyForADoubtfulCondition() throws IOException {
        set("zone/a/v", "false");
        startWithTemplate();
        set("base/f.peb", "{% if key('v') %}on{% endif %}");
        assertThat(update()).startsWith("f.peb, line 1: a condition is text").contains("| bool");
        assertThat(file("f")).hasContent("false a");
    }

    @Test
    void anOrdinaryKeyKeepsTheEndingOfAge() throws IOException {
        set("base/max.age", "1h30m");
        update();
        assertThat(file("max.age")).hasContent("1h30m");
    }

    /// Later releases must read these files, so another result needs a new version and a migration.
    @Test
    void theFormatOfTheSavedStateIsStable() throws IOException {
        startWithTemplate();
        stage("base/v", "2");
        update();
        StringBuilder hashes = new StringBuilder();
        for (String name : List.of("keys", "instances", "rollout")) {
            hashes.append(Sha256.hex(Files.readAllBytes(file(".rumor-watch/" + name))), 0, 8);
        }
        assertThat(hashes.toString()).isEqualTo("c9f59ef4503bfa5c3a9f13ff");
    }

    @Test
    void damagedStateIsNamed() throws IOException {
        startWithTemplate();
        stop();
        Files.writeString(file(".rumor-watch/keys"), "damaged content");
        assertThatThrownBy(this::update).hasMessageContainingAll("keys", "damaged");
        assertThat(file("f")).hasContent("1 a");
    }
}
