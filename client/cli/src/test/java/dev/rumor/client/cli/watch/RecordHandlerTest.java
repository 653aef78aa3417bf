package dev.rumor.client.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.security.TrustedOrigins;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs real commands for a consumer whose events and faults the test chooses.
class RecordHandlerTest {

    private static final Instant TIME = Instant.parse("2027-01-03T10:00:00.123Z");
    private static final RecordId ID = new RecordId("web-1~00000a", 1);
    private static final RecordId SAME_NAME = new RecordId("web-1~00000b", 1);
    private static final RecordId UNKNOWN = new RecordId("web-1~00000c", 1);
    private static final String KEY = "key:" + "A".repeat(43);

    @TempDir
    private Path home;

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final ScriptedConsumer consumer = new ScriptedConsumer();
    private Instant now = TIME;
    private String gapCommand;
    private Duration timeout;
    private long attempts;
    private Duration maxAge;
    private final Map<String, String> keysByOrigin = new HashMap<>();
    private List<String> origins = List.of();
    private boolean replies;

    @Test
    void theCommandGetsTheExactPayloadAndTheVariables() throws Exception {
        byte[] payload = new byte[8 << 20];
        new Random(1).nextBytes(payload);
        run(
                "cat >payload; printf '%s\\n'"
                        + " \"$RUMOR_ID $RUMOR_TOPIC $RUMOR_ORIGIN $RUMOR_TIME $RUMOR_ATTEMPT\" >variables",
                record(ID, "a\0$(b)", payload));
        assertThat(Arrays.mismatch(Files.readAllBytes(home.resolve("payload")), payload))
                .isEqualTo(-1);
        assertThat(home.resolve("variables")).hasContent(ID + " a\\u0000$(b) web-1 2027-01-03T10:00:00.123Z 1");
        assertThat(consumer.outcomes).containsExactly(Outcome.HANDLED);
        assertThat(consumer.flushes).isEqualTo(1);
    }

    @Test
    void aCommandNeedNotReadItsInput() throws Exception {
        run("true", record(ID, "", new byte[8 << 20]));
        assertThat(consumer.outcomes).containsExactly(Outcome.HANDLED);
    }

    @Test
    void aCommandThatExceedsItsTimeoutHasFailed() throws Exception {
        timeout = Duration.ofMillis(50);
        attempts = 1;
        run("sleep 600", record(ID, "", new byte[1 << 20]));
        assertThat(consumer.outcomes).containsExactly(Outcome.failed("no end within 50 ms"));
    }

    @Test
    void aFailedCommandIsRepeatedUntilItsLastAttempt() throws Exception {
        attempts = 3;
        run("exit $(cat)", record(ID, "7"), record(new RecordId(ID.origin(), 2), "0"));
        Outcome retrying = Outcome.retrying("exit code 7");
        assertThat(consumer.outcomes)
                .containsExactly(retrying, retrying, Outcome.failed("exit code 7"), Outcome.HANDLED);
        assertThat(log)
                .containsExactly(
                        "record " + ID + ": exit code 7; next attempt in 1 ms",
                        "record " + ID + ": exit code 7; next attempt in 2 ms",
                        "record " + ID + ": exit code 7; failed after 3 attempts");
    }

    @Test
    void aFaultyDiskOfTheDaemonDoesNotStopTheAttempts() throws Exception {
        consumer.saves = false;
        consumer.answers.addAll(Collections.nCopies(3, Attempt.Answer.of(Attempt.State.UNSAVED)));
        run("[ $RUMOR_ATTEMPT = 3 ]", record(ID, ""));
        assertThat(consumer.outcomes).hasSize(3).endsWith(Outcome.HANDLED);
    }

    @Test
    void theAttemptsContinueWhenANewConnectionDeliversTheRecordAgain() throws Exception {
        consumer.onAcknowledge = () -> consumer.isConnected = false;
        run("[ $RUMOR_ATTEMPT = 2 ]", record(ID, ""), record(ID, ""));
        assertThat(consumer.outcomes).containsExactly(Outcome.retrying("exit code 1"), Outcome.HANDLED);
    }

    @Test
    void aResultSurvivesItsConnectionEvenIfTheDaemonHasForgottenTheAttempt() throws Exception {
        consumer.onEnd = () -> consumer.isConnected = false;
        run("cat >>runs", record(ID, "a"), record(ID, "a"));

        assertThat(home.resolve("runs")).hasContent("a");
        assertThat(consumer.outcomes).containsExactly(Outcome.HANDLED);
    }

    /// Two copies of a data directory can give one id to two records.
    @Test
    void anotherRecordWithTheSameIdGetsNoKeptResult() throws Exception {
        consumer.onEnd = () -> consumer.isConnected = false;
        run("cat >>runs", record(ID, "a"), record(ID, "b"));

        assertThat(home.resolve("runs")).hasContent("ab");
    }

    @Test
    void theAttemptsOfEarlierProcessesCount() throws Exception {
        attempts = 3;
        consumer.answers.add(Attempt.Answer.of(Attempt.State.BUSY));
        consumer.answers.add(new Attempt.Answer(Attempt.State.OUTDATED, 2, "interrupted", Duration.ofHours(1)));
        run("echo $RUMOR_ATTEMPT >>runs; false", record(ID, ""));
        consumer.answers.add(new Attempt.Answer(Attempt.State.OUTDATED, 3, "interrupted", Duration.ZERO));
        run("echo $RUMOR_ATTEMPT >>runs", record(ID, ""));

        assertThat(home.resolve("runs")).hasContent("3");
        assertThat(consumer.outcomes).containsExactly(Outcome.failed("exit code 1"), Outcome.failed("interrupted"));
    }

    @Test
    void thePauseContinuesAfterTheLastAttemptOfAnEarlierProcess() throws Exception {
        consumer.answers.add(new Attempt.Answer(Attempt.State.OUTDATED, 40, "broken", Duration.ofMillis(59_900)));
        long start = System.nanoTime();
        run("true", record(ID, ""));

        assertThat(log).containsExactly("record " + ID + ": broken; next attempt in 100 ms");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
    }

    @Test
    void aCommandWithALimitWaitsUntilItsAttemptIsSaved() throws Exception {
        attempts = 1;
        consumer.answers.add(Attempt.Answer.of(Attempt.State.UNSAVED));
        consumer.answers.add(Attempt.Answer.of(Attempt.State.SAVED));
        run("true", record(ID, ""));

        assertThat(consumer.answers).isEmpty();
        assertThat(log).containsExactly("record " + ID + ": waiting until the daemon can save the attempt");
    }

    @Test
    void aRecordThatBecomesTooOldWhileItsAttemptWaitsIsSkipped() throws Exception {
        maxAge = Duration.ofHours(1);
        consumer.answers.add(Attempt.Answer.of(Attempt.State.BUSY));
        consumer.onBegin = () -> now = now.plus(maxAge);
        run(": >ran", record(ID, ""));

        assertThat(home.resolve("ran")).doesNotExist();
        assertThat(consumer.outcomes).containsExactly(Outcome.skipped("older than 1 h"));
    }

    @Test
    void aGapRunsOnlyItsOwnCommand() throws Exception {
        ReadEvent gap = new ReadEvent.Gap(new RecordRange(ID, 5), "");
        run(": >record", gap);
        assertThat(log).containsExactly("gap: no longer available: " + ID + "..000000000005");

        gapCommand = inHome("echo \"$RUMOR_GAP [$RUMOR_ID]\" >gap; [ $RUMOR_ATTEMPT = 2 ]");
        run(": >record", gap);
        assertThat(home.resolve("record")).doesNotExist();
        assertThat(home.resolve("gap")).hasContent(ID + "..000000000005 []");
        assertThat(consumer.outcomes)
                .containsExactly(
                        Outcome.failed("records were lost in a gap"), Outcome.retrying("exit code 1"), Outcome.HANDLED);
    }

    @Test
    void theAgeIsCheckedBeforeEachAttempt() throws Exception {
        maxAge = Duration.ofMinutes(1);
        consumer.onAcknowledge = () -> now = TIME.plusSeconds(61);
        run("false", record(ID, ""));
        assertThat(consumer.outcomes)
                .containsExactly(Outcome.retrying("exit code 1"), Outcome.skipped("older than 1 min"));
    }

    @Test
    void recordsOfOtherOriginsAreSkipped() throws Exception {
        origins = List.of("ops", "web-*");
        run("echo $RUMOR_ORIGIN >>runs", record(new RecordId("ops2~00000a", 1), ""), record(ID, ""));
        assertThat(home.resolve("runs")).hasContent("web-1");
        assertThat(consumer.outcomes)
                .containsExactly(Outcome.skipped("the origin ops2 is not accepted"), Outcome.HANDLED);
    }

    private void trustKey(String... names) {
        origins = new ArrayList<>(List.of(names));
        origins.add(KEY);
        keysByOrigin.put(ID.origin(), KEY);
        keysByOrigin.put(SAME_NAME.origin(), "key:" + "Q".repeat(43));
    }

    @Test
    void aRecordOfAnotherKeyIsSkippedAndOneOfAnUnknownKeyFails() throws Exception {
        trustKey("ops");
        run(
                "cat >>runs",
                record(SAME_NAME, "a"),
                record(UNKNOWN, "b"),
                record(ID, "c"),
                record(new RecordId("ops~00000a", 1), "d"));

        assertThat(home.resolve("runs")).hasContent("cd");
        assertThat(consumer.outcomes)
                .containsExactly(
                        Outcome.skipped("the key of the origin web-1 is not accepted"),
                        Outcome.failed("the key of the origin web-1 cannot be verified"),
                        Outcome.HANDLED,
                        Outcome.HANDLED);
    }

    @Test
    void aGapRunsItsCommandOnlyForATrustedKeyOrIfItCanHideAnyMember() throws Exception {
        trustKey();
        gapCommand = "true";
        for (RecordId each : List.of(SAME_NAME, UNKNOWN, ID, new RecordId("n2~000000", 1))) {
            run("false", new ReadEvent.Gap(new RecordRange(each, 5, keyOf(each)), ""));
        }

        assertThat(consumer.outcomes)
                .extracting(Outcome::kind)
                .containsExactly(Outcome.Kind.SKIPPED, Outcome.Kind.FAILED, Outcome.Kind.HANDLED, Outcome.Kind.HANDLED);
    }

    @Test
    void aReplyIsCutOnlyAboveItsLimitAndBetweenCharacters() throws Exception {
        replies = true;
        String longest = "x".repeat(Outcome.MAX_REPLY_BYTES);
        run("cat", record(ID, "a\n\n"), record(ID, longest + "\r\n"), record(ID, "€".repeat(100_000)));
        assertThat(consumer.outcomes)
                .extracting(Outcome::text)
                .containsExactly("a\n", longest, "€".repeat(339) + " [cut]");
        assertThat(log).containsExactly("record " + ID + ": warning: the reply was cut to its limit of 1,024 bytes");
    }

    private String keyOf(RecordId id) {
        return keysByOrigin.getOrDefault(id.origin(), "");
    }

    private ReadEvent record(RecordId id, String text) {
        return record(id, "", text.getBytes(UTF_8));
    }

    private ReadEvent record(RecordId id, String topic, byte[] payload) {
        return new ReadEvent.Received(FakeDaemon.received(id, topic, payload, TIME, keyOf(id)), "");
    }

    private String inHome(String command) {
        return "cd '" + home + "'; " + command;
    }

    private void run(String command, ReadEvent... events) throws InterruptedException {
        consumer.events.addAll(List.of(events));
        Handler options = new Handler(
                inHome(command),
                Optional.ofNullable(gapCommand),
                Map.of(),
                Optional.ofNullable(timeout),
                attempts,
                Optional.ofNullable(maxAge),
                new TrustedOrigins(origins),
                replies);
        InstantSource clock = () -> now;
        new RecordHandler(options, clock.withZone(ZoneOffset.UTC), Duration.ofMillis(1), log::add).run(consumer, 0);
    }

    /// It ends after its last event.
    private static final class ScriptedConsumer implements RecordConsumer, Attempt.Store {
        final Deque<Attempt.Answer> answers = new ArrayDeque<>();

        final Deque<ReadEvent> events = new ArrayDeque<>();
        final List<Outcome> outcomes = new ArrayList<>();
        Runnable onAcknowledge = () -> {};
        Runnable onBegin = () -> {};
        Runnable onEnd = () -> {};
        boolean saves = true;
        int flushes;
        boolean isConnected = true;

        /// Without prepared answers, it is like a daemon that has forgotten the attempt.
        @Override
        public Attempt.Answer store(Attempt attempt, boolean begins) {
            if (attempt.outcome().isPresent()) {
                onEnd.run();
            } else if (begins) {
                onBegin.run();
            }
            return begins && !answers.isEmpty() ? answers.remove() : Attempt.Answer.of(Attempt.State.UNKNOWN);
        }

        @Override
        public boolean hasNext() {
            return isReady();
        }

        @Override
        public ReadEvent next() {
            isConnected = true;
            return events.remove();
        }

        @Override
        public ReadEvent nextWithSuffix() {
            return next();
        }

        @Override
        public boolean isReady() {
            return !events.isEmpty();
        }

        @Override
        public void acknowledge(ReadEvent event, Outcome outcome) {
            outcomes.add(outcome);
            onAcknowledge.run();
        }

        @Override
        public boolean isConnected() {
            return isConnected;
        }

        @Override
        public boolean flush() {
            flushes++;
            return saves;
        }

        @Override
        public void onContactChange(Consumer<Optional<Duration>> listener) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
