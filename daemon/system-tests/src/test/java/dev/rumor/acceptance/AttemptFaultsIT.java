package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Kills runners, their daemon, or both at each step of an attempt. The seed chooses for each step the limit of the
/// attempts, the first attempt that succeeds, and the attempt that is interrupted. `-Dattempts.seed=N` selects another.
@Tag("jobs")
class AttemptFaultsIT {

    private static final long SEED = Long.getLong("attempts.seed", 1);

    private static final String COMMAND = """
            echo $RUMOR_ATTEMPT >>runs
            while [ -e hold-$RUMOR_ATTEMPT ]; do sleep 0.1; done
            [ $RUMOR_ATTEMPT -ge %d ] && echo $RUMOR_ATTEMPT >>successes
            """;

    enum Victim {
        RUNNER,
        DAEMON,
        BOTH
    }

    @TempDir
    private Path directory;

    @AutoClose
    private DaemonProcess daemon;

    private final List<Runner> runners = new ArrayList<>();

    @AfterEach
    void stopRunners() throws IOException {
        for (Runner each : runners) {
            each.process.close();
            each.proxy.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void noCommandExceedsItsLimitAndNoStoredSuccessIsRepeated(Victim victim) throws IOException {
        daemon = new DaemonProcess(directory, "n1", DaemonProcess.freePorts(1).getFirst(), List.of());
        daemon.start().awaitReady();
        SplittableRandom random = new SplittableRandom(SEED * Victim.values().length + victim.ordinal());
        runners.add(new Runner(Optional.empty(), random));
        for (AttemptProxy.Message step : AttemptProxy.Message.values()) {
            runners.add(new Runner(Optional.of(step), random));
        }
        RecordId id;
        try (RumorClient client = daemon.client()) {
            await().until(() -> client.consumers("").size() == runners.size());
            id = client.broadcast("ops", new byte[0]);
        }
        await().until(() -> runners.stream().allMatch(Runner::isAtItsStep));

        if (victim != Victim.DAEMON) {
            runners.forEach(each -> each.process.close());
        }
        if (victim != Victim.RUNNER) {
            daemon.kill();
            daemon.start().awaitReady();
        }
        for (Runner each : runners) {
            each.proceed(victim != Victim.DAEMON);
        }

        try (RumorClient client = daemon.client()) {
            List<ConsumerResult> results = await().until(
                            () -> client.handling(id).consumers(),
                            all -> all.size() == runners.size()
                                    && all.stream()
                                            .map(ConsumerResult::state)
                                            .allMatch(
                                                    Set.of(ConsumerResult.State.HANDLED, ConsumerResult.State.FAILED)
                                                            ::contains));
            await().until(() -> client.consumers("").stream()
                    .allMatch(each -> each.lag().orElse(1) == 0 && each.state() != ConsumerStatus.State.STOPPED));
            for (Runner each : runners) {
                each.check(
                        victim,
                        results.stream()
                                .filter(result -> result.name().equals(each.name))
                                .findAny()
                                .orElseThrow());
            }
        }
    }

    /// A handler that stops at one step: at a message, or else while its command runs.
    private final class Runner {

        final String name;
        final Path home;
        final Optional<AttemptProxy.Message> step;
        final int limit;
        final int firstSuccess;
        final int interrupted;
        final AttemptProxy proxy;
        Program process;
        boolean hadSavedSuccess;

        Runner(Optional<AttemptProxy.Message> step, SplittableRandom random) throws IOException {
            this.step = step;
            name = step.map(Enum::name).orElse("COMMAND");
            limit = random.nextInt(1, 4);
            firstSuccess = random.nextInt(1, limit + 2);
            int last = Math.min(limit, firstSuccess);
            interrupted = random.nextInt(3) == 0 ? random.nextInt(1, last + 1) : last;
            home = Files.createDirectory(directory.resolve(name));
            Files.createFile(home.resolve("runs"));
            Files.createFile(home.resolve("successes"));
            if (step.isEmpty()) {
                Files.createFile(home.resolve("hold-" + interrupted));
            }
            proxy = new AttemptProxy(Address.parse(daemon.address()), step, interrupted);
            start();
        }

        void start() {
            process = Program.start(
                    home,
                    Program.LAUNCHER.toString(),
                    "tail",
                    "--consumer",
                    name,
                    "--topic=ops",
                    "--attempts=" + limit,
                    "--exec",
                    COMMAND.formatted(firstSuccess),
                    "--node",
                    proxy.address(),
                    "--timeout",
                    TestTimeout.OPTION);
        }

        boolean isAtItsStep() {
            return step.isPresent() ? proxy.isHolding() : numbers("runs").contains(interrupted);
        }

        void proceed(boolean restarts) throws IOException {
            hadSavedSuccess = proxy.hasSavedSuccess();
            if (restarts) {
                start();
            }
            Files.deleteIfExists(home.resolve("hold-" + interrupted));
        }

        List<Integer> numbers(String file) {
            return contentOf(home.resolve(file).toFile())
                    .lines()
                    .map(Integer::valueOf)
                    .toList();
        }

        void check(Victim victim, ConsumerResult result) {
            String story = "seed %d, %s at attempt %d of %d, first success %d: %s; %s"
                    .formatted(SEED, name, interrupted, limit, firstSuccess, result, process.errorLines());
            List<Integer> runs = numbers("runs");
            assertThat(runs).as(story).isSorted().doesNotHaveDuplicates().allMatch(each -> each <= limit);
            if (result.state() == ConsumerResult.State.HANDLED) {
                assertThat(numbers("successes")).as(story).contains(runs.getLast());
            }
            if (hadSavedSuccess || victim == Victim.DAEMON) {
                // No attempt and no result is lost.
                assertThat(runs).as(story).hasSize(Math.min(limit, firstSuccess));
                assertThat(result.state())
                        .as(story)
                        .isEqualTo(firstSuccess <= limit ? ConsumerResult.State.HANDLED : ConsumerResult.State.FAILED);
            } else if (Math.max(firstSuccess, interrupted + 1) <= limit) {
                assertThat(result.state()).as(story).isEqualTo(ConsumerResult.State.HANDLED);
            }
        }
    }
}
