package dev.rumor.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

import dev.rumor.clients.AppHosts.CommandResult;
import dev.rumor.clients.Driver.Handle;
import dev.rumor.clients.Driver.OtherFailure;
import dev.rumor.node.TestTimeout;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Neither a bad flag nor a missing daemon stops a program, in each client and in an embedded node.
@Tag("clients")
class ClientFlagsIT extends ClientScenarios {

    /// In Java, `bytes` is a `long`.
    private static final Map<String, Object> DEFAULTS =
            Map.of("checkout", true, "limit", 10, "bytes", 5_000_000_000L, "share", 0.5, "banner", "none");

    private record Form(String key, String text, Object value) {}

    /// A false absence on a busy machine would fail a deployment.
    @Override
    String[] daemonOptions() {
        return new String[] {"--failure-timeout", "30s"};
    }

    private static Handle open(Driver app) {
        return app.open("flags", "prefix", app.prefix, "name", app.name, "defaults", DEFAULTS);
    }

    private static Handle connect(Driver app) {
        Handle flags = open(app);
        flags.awaitConnected(true);
        return flags;
    }

    /// @param changes all other flags must have their defaults
    private static void assertValues(Handle flags, Map<String, Object> changes) {
        Map<String, Object> expected = new HashMap<>(DEFAULTS);
        expected.putAll(changes);
        assertThat(flags.state().values()).isEqualTo(expected);
    }

    private void set(Driver app, String key, String text) {
        AppHosts.call(
                        n3,
                        client -> client.awaitHandling(
                                client.set(app.prefix + key, text.getBytes(UTF_8)), TestTimeout.LIMIT))
                .orThrow();
    }

    /// Returns the output of the command. A refusal ends its wait.
    private String refuse(Driver app, String key, String text) {
        CommandResult result = hosts.rumor(n3, "set", app.prefix + key, text, "--wait=handled", "--within=5m");
        assertThat(result.code()).as("%s = %s: %s", key, text, result.text()).isNotZero();
        return result.text();
    }

    @Test
    void eachTypeFollowsItsKeyAndADeletionRestoresTheDefault() {
        List<Form> forms = List.of(
                new Form("checkout", "OFF", false),
                new Form("checkout", "\ufeff True\r\n", true),
                new Form("checkout", "false", false),
                new Form("limit", "+007\n", 7),
                new Form("limit", "-3", -3),
                new Form("bytes", "6000000000", 6_000_000_000L),
                new Form("share", " 2.5e-1", 0.25),
                new Form("banner", "", ""),
                new Form("banner", "\ufeff grüße 😀\n", "\ufeff grüße 😀\n"));
        inEachLanguageAndEmbedded(language -> {
            Driver app = start(language, n1);
            List<Handle> both = List.of(connect(app), connect(start(language, n2)));
            Map<String, Object> changes = new HashMap<>();
            both.forEach(each -> assertValues(each, changes));
            for (Form form : forms) {
                set(app, form.key(), form.text());
                changes.put(form.key(), form.value());
                both.forEach(each -> assertValues(each, changes));
            }

            hosts.succeed(n3, "delete", app.prefix + "limit", "--wait=handled", "--within=5m");
            changes.remove("limit");
            both.forEach(each -> assertValues(each, changes));
        });
    }

    @Test
    void aBadValueIsRefusedForItsKeyAlone() {
        Map<String, List<String>> forms = Map.of(
                "checkout", List.of("1", "s3cret"),
                "bytes", List.of("1_000", "0x10", "٤٢", " "),
                "share", List.of("NaN", "1e999", "0,5", "1f"));
        inEachLanguageAndEmbedded(language -> {
            Driver app = start(language, n1);
            Handle flags = connect(app);
            set(app, "checkout", "off");
            forms.forEach((key, texts) -> texts.forEach(text -> refuse(app, key, text)));
            assertThat(refuse(app, "checkout", "s3cret"))
                    .contains("checkout", "true", "false")
                    .doesNotContain("s3cret");
            set(app, "limit", "20");
            assertValues(flags, Map.of("checkout", false, "limit", 20));
            flags.awaitConnected(true);

            // On a busy machine, flags() can return after its five seconds without the values.
            Driver next = start(language, n2);
            await().pollInSameThread().untilAsserted(() -> assertValues(open(next), Map.of("limit", 20)));
            Handle newcomer = connect(next);

            set(app, "checkout", "on");
            set(app, "share", "0.75");
            List.of(flags, newcomer).forEach(each -> assertValues(each, Map.of("limit", 20, "share", 0.75)));
            assertThat(app.log()).contains("checkout").doesNotContain("s3cret");
        });
    }

    @Test
    void aTypoInANameIsAnError() {
        inEachLanguageAndEmbedded(language -> {
            Driver app = start(language, n1);
            Handle flags = connect(app);
            assertThat(refuse(app, "chekout", "off")).contains("no program");
            set(app, "limit", "20");
            assertValues(flags, Map.of("limit", 20));

            assertThatExceptionOfType(OtherFailure.class)
                    .isThrownBy(() -> app.call("flag", "handle", flags.number(), "key", "chekout"))
                    .withMessageContainingAll("chekout", "checkout", "banner");
            assertThatRuntimeException()
                    .isThrownBy(() -> app.open("override", "handle", flags.number(), "values", Map.of("limit", 1)))
                    .withMessageContaining("none");
        });
    }

    @Test
    void aDeploymentStopsAtABadFlagAndIgnoresThoseThatItDoesNotChange() {
        inEachLanguageAndEmbedded(language -> {
            Driver app = start(language, n1);
            List<Handle> both = List.of(connect(app), connect(start(language, n2)));
            set(app, "limit", "20");
            CommandResult bad = deploy(app, "many", "1h");
            assertThat(bad.code()).as(bad.text()).isOne();
            assertThat(bad.text()).containsPattern("failed: .*limit");
            both.forEach(each -> assertValues(each, Map.of("limit", 20)));

            refuse(app, "checkout", "maybe");
            CommandResult good = deploy(app, "30", "1s");
            assertThat(good.code()).as(good.text()).isZero();
            both.forEach(each -> assertValues(each, Map.of("limit", 30)));
        });
    }

    private CommandResult deploy(Driver app, String limit, String soak) {
        Path files = hosts.directory.resolve(app.name);
        files.toFile().mkdir();
        AppHosts.replace(files.resolve("limit"), limit);
        return hosts.rumor(
                n3,
                "deploy",
                files.toString(),
                "--prefix=" + app.prefix,
                "--show-values",
                "--soak=" + soak,
                "--wait=handled");
    }

    /// A new embedded node cannot join, because n2 is its only seed.
    @Test
    void withoutADaemonFlagsKeepTheirValuesOrHaveTheirDefaults() {
        inEachLanguageAndEmbedded(language -> {
            Driver app = start(language, n2);
            Handle running = connect(app);
            set(app, "limit", "20");
            together(n2::kill);
            Handle newcomer = open(startNew(language, n2));
            assertValues(newcomer, Map.of());
            assertThat(newcomer.state().connected()).isFalse();
            running.awaitConnected(language == Language.EMBEDDED);
            assertValues(running, Map.of("limit", 20));

            together(hosts::repair);
            List.of(running, newcomer).forEach(each -> each.awaitConnected(true));
            assertValues(newcomer, Map.of("limit", 20));
            set(app, "limit", "30");
            List.of(running, newcomer).forEach(each -> assertValues(each, Map.of("limit", 30)));
            assertThat(newcomer.driver().exit()).isZero();
        });
    }

    @Test
    void withoutTheRightFlagsHaveTheirDefaults() {
        inEachLanguage(language -> {
            Driver app = startWithRights(language, n1, "get other/");
            hosts.succeed(n1, "set", app.prefix + "limit", "20");
            Handle flags = open(app);
            await().untilAsserted(() -> assertThat(app.log()).contains(app.prefix));
            assertValues(flags, Map.of());
            assertThat(flags.state().connected()).isFalse();
            if (language != Language.JAVA) {
                assertThat(app.call("error", "handle", flags.number()).asString())
                        .contains(app.prefix);
            }
        });
    }

    @Test
    void withoutAClusterATestCanOverrideTheDefaults() {
        inEachLanguage(language -> {
            Driver app = start(language, Map.of("RUMOR_URL", "none"), TestTimeout.LIMIT);
            Handle flags = open(app);
            assertValues(flags, Map.of());
            Map<String, Object> changes = Map.of("checkout", false, "banner", "sale");
            Handle override = app.open("override", "handle", flags.number(), "values", changes);
            assertValues(flags, changes);
            override.close();
            assertValues(flags, Map.of());
        });
    }
}
