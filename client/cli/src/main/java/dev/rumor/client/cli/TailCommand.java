package dev.rumor.client.cli;

import dev.rumor.client.Subscription;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.CursorArgument;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Stdio;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

public final class TailCommand implements Callable<Integer> {

    private static final String[] DESCRIPTION = {
        "Print new records as they arrive, one per line, each once.",
        "",
        "Records are printed in the order in which they arrive at this node, so the order can differ between "
                + "nodes. Records that were broadcast on the same node always keep their order. With --from start "
                + "or a cursor, the stored records come first, ordered by time.",
        "",
        "If the connection is lost, tail continues at the next node of --node, or at the same node when it is "
                + "back, and reports this on standard error. It neither misses nor repeats records. Ctrl-C stops "
                + "it with exit code 0 and prints the cursor to continue from.",
        "",
        "The output has the same format as the output of read.",
        ""
    };

    private static final int STOP_TIMEOUT_SECONDS = 1;

    private String from;
    private final ReaderOptions reader = new ReaderOptions();
    private final NodeOptions node = new NodeOptions();
    private final Stdio stdio;
    private final CountDownLatch finished = new CountDownLatch(1);

    public TailCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    CommandSpec spec() {
        CommandBuilder command = new CommandBuilder("tail", this, DESCRIPTION)
                .option(
                        OptionSpec.builder("--from", "--after")
                                .paramLabel("CURSOR")
                                .defaultValue("now")
                                .description(
                                        "Where to start: now, start (the oldest record that is available), or after a "
                                                + "cursor. Default: ${DEFAULT-VALUE}. " + CursorArgument.HELP),
                        CursorArgument::parse,
                        value -> from = value);
        return node.addTo(reader.addTo(command));
    }

    @Override
    public Integer call() {
        try (Subscription subscription = node.whenListening(() ->
                Subscription.open(reader.toReadOptions(from), node.addresses(), node.options(), stdio::printError))) {
            Thread shutdownHook = new Thread(() -> stopForSignal(subscription), "rumor-stop");
            Runtime.getRuntime().addShutdownHook(shutdownHook);
            try {
                printEvents(subscription);
            } finally {
                if (!shutdownHook.isAlive()) {
                    Runtime.getRuntime().removeShutdownHook(shutdownHook);
                }
            }
        }
        return ExitCode.DONE.number();
    }

    private void printEvents(Subscription subscription) {
        try {
            while (subscription.hasNext()) {
                reader.print(reader.allowsSuffixes() ? subscription.nextWithSuffix() : subscription.next(), stdio);
                if (!subscription.isReady()) {
                    stdio.out().flush();
                }
            }
        } finally {
            stdio.out().flush();
            finished.countDown();
        }
    }

    /// Prints the cursor to continue from. Then halts the JVM, which would otherwise exit with the code of the
    /// signal instead of 0.
    private void stopForSignal(Subscription subscription) {
        subscription.close();
        try {
            finished.await(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!reader.printsJson()) {
            stdio.writeError("to continue from here, use --from " + subscription.cursor() + "\n");
        }
        Runtime.getRuntime().halt(ExitCode.DONE.number());
    }
}
