package dev.rumor.clients;

import static dev.rumor.clients.Driver.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.rumor.clients.Driver.Handle;
import dev.rumor.clients.Driver.HandleState;
import dev.rumor.clients.Driver.Until;
import dev.rumor.node.TestTimeout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// No client is connected with outdated data, and no wait leaves out a process that has such data.
@Tag("workers")
class ClientLeasesIT extends ClientScenarios {

    /// Longer than a lease.
    private static final Duration LAPSE = Duration.ofSeconds(8);

    @Override
    String[] daemonOptions() {
        return new String[0];
    }

    @Test
    void aStoppedProcessFailsWaitsAndIsNotConnectedUntilItHasCaughtUp() {
        inEachLanguage(language -> {
            Driver sender = start(language, n1);
            Driver stopped = start(language, n2);
            sender.consume();
            sender.watch();
            Handle purge = stopped.consume();
            Handle flags = stopped.watch();
            sender.set("flag", "on", Until.HANDLED);
            List.of(purge, flags).forEach(each -> each.awaitConnected(true));

            stopped.signal("STOP");
            try {
                await().pollDelay(LAPSE).until(() -> true);
                sender.broadcast("/missed", Until.ALL);
                sender.set("flag", "off", Until.ALL);
                Until brief = Until.briefly("handled");
                await().untilAsserted(() -> assertThat(List.of(
                                failure("wait", () -> sender.broadcast("/missed", brief)),
                                failure("wait", () -> sender.set("flag", "off", brief))))
                        .allSatisfy(message -> assertThat(message).contains("n2", String.valueOf(stopped.pid()))));
            } finally {
                stopped.signal("CONT");
            }

            // From its first moment, the process must not claim to be connected with outdated data.
            assertThat(await().until(purge::state, HandleState::connected).calls())
                    .containsOnly("/missed");
            assertThat(await().until(flags::state, HandleState::connected).values())
                    .isEqualTo(Map.of("flag", "off"));
            assertThat(sender.broadcast("/b", Until.HANDLED).hosts()).isEqualTo(2);
        });
    }

    @Test
    void aBusyConsumerLosesItsLeaseButNoRecord() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle slow = app.consume();
            Handle idle = app.watch();
            slow.awaitConnected(true);
            app.broadcast("hold", Until.STORED);
            slow.awaitConnected(false);
            idle.awaitConnected(true);

            app.release();
            slow.awaitConnected(true);
            app.broadcast("/next", Until.HANDLED);
            assertThat(slow.state().calls()).containsExactly("hold", "/next");
        });
    }

    /// The timeout of the client is that of the test, so only `within` can end the call.
    @Test
    void withinEndsACallToADaemonThatHangs() {
        inEachLanguage(language -> {
            Driver app = start(language, n2);
            app.broadcast("/a", Until.ALL);
            together(() -> n2.signal("STOP"));
            try {
                // A client whose connection was idle for too long needs a new one, and then sends nothing.
                assertThatExceptionOfType(Driver.ClientFailure.class)
                        .isThrownBy(() -> app.broadcast("/b", Until.briefly("handled")))
                        .satisfies(failure -> assertThat(failure.code).isIn("outcome_unknown", "unreachable"));
            } finally {
                together(() -> n2.signal("CONT"));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aProcessWithARevokedTokenStillCounts(boolean isReadable) {
        inEachLanguage(language -> {
            Driver sender = start(language, n1);
            Path token = hosts.directory.resolve(sender.name + ".token");
            Map<String, String> environment = hosts.environment(n1);
            environment.put("RUMOR_TOKEN_FILE", token.toString());
            hosts.grant(sender.name, token);
            Driver app = start(language, environment, TestTimeout.LIMIT);
            List<Handle> handles = List.of(app.consume(), app.watch());
            sender.consume();
            sender.watch();

            if (!isReadable) {
                assertThat(token.toFile().delete()).isTrue();
            }
            hosts.revoke(sender.name);
            handles.forEach(each -> each.awaitConnected(false));
            await().pollDelay(LAPSE.multipliedBy(2)).until(() -> true);
            Until until = new Until("handled", Duration.ofSeconds(3));
            assertThat(List.of(
                            failure("wait", () -> sender.broadcast("/a", until)),
                            failure("wait", () -> sender.set("flag", "on", until))))
                    .allSatisfy(message ->
                            assertThat(message).contains("process " + app.pid(), "credentials that are refused"));
        });
    }

    @Test
    void aDurableConsumerRepeatsACallbackThatThrows() {
        inEachLanguage(language -> {
            Driver app = start(language, n1);
            Handle purge = app.consume("durable", true);
            app.batch(List.of("bad", "/next"), Until.STORED);
            purge.eventually(state -> assertThat(state.calls()).hasSizeGreaterThan(2));
            assertThat(purge.state().calls()).containsOnly("bad");
            purge.awaitConnected(false);

            // The record has not got its outcome, so the next process gets it too.
            Handle next = start(language, n1).consume("durable", true);
            next.eventually(state -> assertThat(state.calls()).contains("bad"));
        });
    }
}
