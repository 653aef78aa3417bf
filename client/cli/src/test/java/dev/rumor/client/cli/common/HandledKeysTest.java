package dev.rumor.client.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.internal.ConsumerResults;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class HandledKeysTest {

    /// @param answers the states of the jobs in each round; the last round repeats
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --wait=handled             | restarting restarting, handled restarting, handled handled | 3  | 0
            --wait=handled --within=1m | restarting restarting, handled handled                     | 1  | 4
            --wait=handled             | failed restarting                                          | 1  | 4
            --wait=handled             | unknown restarting                                         | 1  | 4
            --wait=handled             | handled waiting                                            | 1  | 4
            --wait=handled             | handled restarting                                         | 11 | 4
            """)
    void theDefaultLimitAllowsForTurnsWhileTheWaitCanSucceed(String words, String answers, int rounds, int code) {
        WaitOptions options = new WaitOptions(WaitOptions.Handlers.JOBS);
        new CommandLine(options.addHandledTo(new CommandBuilder("test", () -> 0, "Test."))
                        .spec())
                .parseArgs(words.split(" "));
        Stdio stdio = Stdio.of(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
        String[] all = answers.split(", ");
        AtomicInteger asked = new AtomicInteger();

        int result = new HandledKeys(options, false, stdio)
                .await(within -> results(all[Math.min(asked.getAndIncrement(), all.length - 1)]));

        assertThat(result).isEqualTo(code);
        assertThat(asked).hasValue(rounds);
    }

    private static List<ConsumerResult> results(String states) {
        return Stream.of(states.split(" "))
                .map(each -> ConsumerResults.result(
                        "n1", "job:shop", ConsumerResult.State.valueOf(each.toUpperCase(Locale.ROOT)), each))
                .toList();
    }
}
