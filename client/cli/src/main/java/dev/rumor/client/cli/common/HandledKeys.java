package dev.rumor.client.cli.common;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.json.ConsumerJson;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Waits for the jobs after a change of keys, if the options ask for it, and prints their results. Each method returns
/// the exit code.
@NullMarked
public record HandledKeys(WaitOptions options, boolean json, Stdio stdio) {

    public int await(RumorClient client, Collection<String> keys) {
        return await(within -> client.awaitJobs(keys, within));
    }

    public int awaitPrefix(RumorClient client, String prefix) {
        return await(within -> client.awaitJobsOfPrefix(prefix, within));
    }

    public int await(Function<Duration, List<ConsumerResult>> request) {
        Optional<Duration> within = options.handledWithin();
        if (within.isEmpty()) {
            return ExitCode.DONE.number();
        }
        List<ConsumerResult> results;
        try {
            results = request.apply(within.get());
        } catch (RumorException e) {
            stdio.printError("the change is stored, but it is unknown whether the jobs have applied it");
            throw e;
        }
        try {
            print(results);
        } catch (Output.PipeClosedException closed) {
            // `head` must not turn a change that is not handled into a success.
        }
        if (Handling.areHandled(results)) {
            return ExitCode.DONE.number();
        }
        stdio.printError(
                results.isEmpty()
                        ? "not handled: no job uses these keys; the change is stored"
                        : "not handled: the change is stored; 'rumor consumers' shows what each host runs");
        return ExitCode.TIMED_OUT.number();
    }

    private void print(List<ConsumerResult> results) {
        if (json) {
            stdio.out().println(ConsumerJson.results(results));
        } else if (!results.isEmpty()) {
            HandlingPrinter.print(results, stdio.out());
        }
        stdio.out().flush();
    }
}
