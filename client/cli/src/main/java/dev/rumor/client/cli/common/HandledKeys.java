package dev.rumor.client.cli.common;

import static dev.rumor.client.consumers.ConsumerMessages.takeTurns;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.Handling;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.json.ConsumerJson;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Waits for the jobs after a change of keys, if the options ask for it, and prints their results. Each wait returns
/// the exit code.
@NullMarked
public record HandledKeys(WaitOptions options, boolean json, Stdio stdio) {
    private static final int MAX_UNCHANGED_ROUNDS = 10;

    /// Connects for a change and its wait. The wait can continue only at the same daemon with the same data, because
    /// the jobs would have handled the older keys of any other.
    public ReconnectingClient connect(NodeOptions node) {
        List<String> first = new CopyOnWriteArrayList<>();
        Supplier<RumorClient> sameDaemon = () -> {
            RumorClient client = node.connect();
            try {
                String origin = client.status().origin();
                if (first.isEmpty()) {
                    first.add(origin);
                } else if (origin.isEmpty() || !first.contains(origin)) {
                    throw RumorException.failed("the daemon that has stored the change is not back with its data");
                }
                return client;
            } catch (RumorException e) {
                client.close();
                throw e;
            }
        };
        return new ReconnectingClient(
                options.handledWithin().isPresent() ? sameDaemon : node::connect, stdio::printError);
    }

    public int await(ReconnectingClient daemon, Collection<String> keys) {
        return await(daemon, (client, within) -> client.awaitJobs(keys, within));
    }

    public int awaitPrefix(ReconnectingClient daemon, String prefix) {
        return await(daemon, (client, within) -> client.awaitJobsOfPrefix(prefix, within));
    }

    private int await(ReconnectingClient daemon, BiFunction<RumorClient, Duration, List<ConsumerResult>> request) {
        return await(within -> ContinuedWait.run(daemon, within, Duration.ZERO, request));
    }

    /// @param request gets the time limit
    public int await(Function<Duration, List<ConsumerResult>> request) {
        Optional<Duration> within = options.handledWithin();
        if (within.isEmpty()) {
            return ExitCode.DONE.number();
        }
        List<ConsumerResult> results;
        try {
            results = awaitTurns(() -> request.apply(within.get()));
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

    /// The default limit is too short for jobs that take turns. So the wait begins again while it can still succeed.
    private List<ConsumerResult> awaitTurns(Supplier<List<ConsumerResult>> round) {
        List<ConsumerResult> results = round.get();
        for (int unchanged = 0; !options.hasWithin() && unchanged < MAX_UNCHANGED_ROUNDS && takeTurns(results); ) {
            long handled = results.stream()
                    .filter(each -> each.state() == State.HANDLED)
                    .count();
            stdio.printError("waiting for the turns: " + handled + " of " + results.size() + " jobs have the change");
            List<ConsumerResult> next = round.get();
            unchanged = next.equals(results) ? unchanged + 1 : 0;
            results = next;
        }
        return results;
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
