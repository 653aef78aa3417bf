package dev.rumor.client.cli;

import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.GracefulStop;
import dev.rumor.client.cli.common.Sidecar;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.watch.Handler;
import dev.rumor.client.cli.watch.RecordHandler;
import dev.rumor.client.cli.watch.ShellCommand;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

public final class TailCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Print new records as they arrive, or run a command for each.",
        "",
        "Records are printed in the order in which they arrive at this node, so the order can differ between "
                + "nodes. Records that were broadcast on the same node always keep their order. With --from start "
                + "or a cursor, the stored records come first, ordered by time.",
        "",
        "If the connection is lost, tail continues at the next node of --node, or at the same node when it is "
                + "back, and reports this on standard error. It neither misses nor repeats records. Ctrl-C stops "
                + "it with exit code 0 and prints the cursor after the last record that was printed or handled.",
        "",
        "The output has the same format as the output of read.",
        "",
        "With --consumer, the daemon remembers which records were printed or handled. The next run continues there, "
                + "and gets each record at least once. 'rumor broadcast --wait handled' waits for consumers. With "
                + "--temporary, the consumer begins now and ends with this process. With --exec, it then acts for "
                + "another program, and outlasts a crash or SIGTERM by up to 10m; see --stops-after-program.",
        "",
        "The command of --exec gets the payload on standard input, and the variables $RUMOR_ID, $RUMOR_TOPIC, "
                + "$RUMOR_ORIGIN (the name of a member), $RUMOR_TIME and $RUMOR_ATTEMPT. A failed command is repeated, "
                + "with pauses that grow from 1s to 1m. Later records wait for it. After Ctrl-C or SIGTERM, a "
                + "running command gets 45s to finish.",
        ""
    };

    private static final int STOP_TIMEOUT_SECONDS = 1;

    private boolean reportsContact;
    private final ReaderOptions reader = new ReaderOptions();
    private final TailSource source = new TailSource(reader, node);
    private final HandlerOptions handlerOptions = new HandlerOptions();
    private final RecordPrinter printer;
    private final CountDownLatch finished = new CountDownLatch(1);

    /// Null without `--exec`.
    private RecordHandler handler;

    public TailCommand(Stdio stdio) {
        super(stdio);
        this.printer = new RecordPrinter(reader, stdio);
    }

    @Override
    protected CommandBuilder define() {
        CommandBuilder command = reader.addTo(source.addTo(new CommandBuilder("tail", this, DESCRIPTION)))
                .flag(
                        "--contact",
                        "Report when the node is out of contact with its cluster, and when it is back: on standard "
                                + "error, or with --json as an object with the keys contact and out_of_contact_ms.",
                        value -> reportsContact = value);
        return handlerOptions.addTo(command);
    }

    @Override
    public Integer call() throws InterruptedException {
        Optional<Handler> chosen = chooseHandler();
        Optional<TrustedOrigins> origins = chosen.map(Handler::origins);
        handler = chosen.map(each ->
                        new RecordHandler(each, Clock.systemUTC(), RecordHandler.FIRST_PAUSE, stdio::printError))
                .orElse(null);
        try (RecordConsumer consumer = source.open(spec, stdio, origins)) {
            if (reportsContact) {
                consumer.onContactChange(this::printContact);
            }
            followUntilSignal(consumer);
            flush(consumer);
            source.sidecar().ifPresent(Sidecar::end);
        } catch (RumorException e) {
            // The exit code of that kind is reserved for keys and rollouts.
            throw e.kind() == RumorException.Kind.CONDITION_FAILED ? RumorException.failed(e.getMessage()) : e;
        }
        return ExitCode.DONE.number();
    }

    private Optional<Handler> chooseHandler() {
        Optional<Handler> chosen = handlerOptions.toHandler(node, spec);
        if (chosen.isPresent() && reader.printsJson()) {
            throw usageError("--json cannot be combined with --exec");
        } else if (handlerOptions.replies() && !source.isNamed()) {
            throw usageError("--reply needs --consumer");
        }
        chosen.ifPresent(any -> ShellCommand.requireShell());
        return chosen;
    }

    private void followUntilSignal(RecordConsumer consumer) throws InterruptedException {
        Thread shutdownHook = new Thread(() -> stopForSignal(consumer), "rumor-stop");
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        try {
            if (handler == null) {
                printer.run(consumer);
            } else {
                handler.run(consumer, reader.limit());
            }
        } finally {
            finished.countDown();
            try {
                Runtime.getRuntime().removeShutdownHook(shutdownHook);
            } catch (IllegalStateException shuttingDown) {
                // Only the hook reports the result, and it ends the process.
                while (true) {
                    LockSupport.park();
                }
            }
        }
    }

    private void printContact(Optional<Duration> outOfContact) {
        if (reader.printsJson()) {
            JsonObject json = new JsonObject().put("contact", outOfContact.isEmpty());
            outOfContact.ifPresent(time -> json.put("out_of_contact_ms", time.toMillis()));
            stdio.out().println(json);
            stdio.out().flush();
        } else {
            stdio.printError(outOfContact
                    .map(time -> "the node has been out of contact for " + Quantity.format(time)
                            + ", so records of other members arrive later")
                    .orElse("the node is in contact again"));
        }
    }

    private void flush(RecordConsumer consumer) {
        if (!consumer.flush()) {
            stdio.printError("warning: the daemon has not saved the position, so the consumer can repeat records");
        }
    }

    /// Saves the position, or prints it as a cursor. Then halts the JVM, which would otherwise exit with the code of
    /// the signal instead of 0.
    private void stopForSignal(RecordConsumer consumer) {
        try {
            if (handler == null) {
                printer.stop();
            } else {
                source.sidecar().ifPresent(Sidecar::stop);
                GracefulStop.await(handler::stop, stdio::printError);
            }
            if (consumer instanceof UnnamedConsumer) {
                // The reading thread then adds the records of other topics to the cursor.
                consumer.close();
                finished.await(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        flush(consumer);
        boolean isCut = printer.isInLongLine();
        if (isCut) {
            stdio.printError("standard output is blocked, so the last line can be incomplete");
        }
        if (consumer instanceof UnnamedConsumer unnamed && !reader.printsJson()) {
            stdio.writeError("to continue from here, use --from " + unnamed.cursor() + "\n");
        }
        source.sidecar().ifPresent(each -> each.explainStop(stdio::printError));
        Runtime.getRuntime().halt((isCut ? ExitCode.FAILED : ExitCode.DONE).number());
    }
}
