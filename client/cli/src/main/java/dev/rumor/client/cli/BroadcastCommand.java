package dev.rumor.client.cli;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;
import static dev.rumor.client.cli.common.ReconnectingClient.RESTART_TIME;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.MissingReceipts;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Progress;
import dev.rumor.client.cli.common.ReconnectingClient;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.common.WaitOptions;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.Quantity;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;

public final class BroadcastCommand extends ClientCommand {

    private static final String[] DESCRIPTION = {
        "Broadcast a text, or the lines of a file or of standard input, to all members of the cluster.",
        "",
        "Each line becomes one record. LF or CRLF ends a line. An empty line becomes an empty record. With "
                + "--whole, all of the input is one record.",
        "",
        "Prints the id of each record when the node has stored it. After a failure, standard error "
                + "names the first line that was not confirmed. No line is stored after a refused one. The command "
                + "never repeats a broadcast. If the node restarts while all lines are confirmed, the next line waits "
                + "up to 2 minutes for it.",
        "",
        "With --wait, the command also waits until other members have stored each record. On timeout, it lists the "
                + "members that lack records and exits with code 4. These members receive the records later.",
        "",
        "With --json, prints an object for each record with the key id. With --wait, the object also has the keys "
                + "reached (true or false) and missing (the members that have not stored the record).",
        "",
        "With --wait handled, the command waits until each consumer of the topic has handled the record. It lists the "
                + "other consumers and the replies, and exits with code 4 unless a consumer exists and all have "
                + "handled the record. With --json, the keys are id, handled, hosts, handled_hosts, processes and "
                + "consumers (objects with host, name, state, description and reply). An id that cannot come next "
                + "in the output is printed on standard error; 'rumor status ID --wait handled' continues its wait. "
                + "All lines are sent at once, and the time of each begins when the previous one has its result.",
        ""
    };

    private static final String EMPTY_INPUT =
            "the input is empty, so nothing was broadcast; for an empty record, pass '' as the text";

    private String topic;
    private File file;
    private boolean json;
    private boolean quiet;
    private boolean raw;
    private boolean whole;
    private String text;
    private final WaitOptions waitOptions = new WaitOptions(WaitOptions.Handlers.CONSUMERS);
    private Wait wait;
    private MissingReceipts missingReceipts;

    public BroadcastCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return waitOptions
                .addTo(new CommandBuilder("broadcast", this, DESCRIPTION))
                .option(
                        OptionSpec.builder("--topic")
                                .paramLabel("TOPIC")
                                .defaultValue("")
                                .description("Topic of the records. Default: no topic."),
                        value -> topic = value)
                .option(named("--file", "FILE", "Broadcast the lines of this file."), File::new, value -> file = value)
                .flag("--raw", "Keep a byte order mark, and a CR at the end of a line.", value -> raw = value)
                .flag(
                        "--whole",
                        "Broadcast the file or standard input as one record, unchanged.",
                        value -> whole = value)
                .flag("--json", "Print JSON.", value -> json = value)
                .flag("--quiet", "Do not print record ids.", value -> quiet = value)
                .parameter(
                        positional(
                                0,
                                "TEXT",
                                false,
                                "The text of the record. Put -- before a text that starts with a dash."),
                        value -> text = value);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkUsage();
        if (text != null) {
            return broadcastText();
        }
        try (InputStream opened = file == null ? null : open(file)) {
            InputStream input = opened == null ? stdio.in() : opened;
            return whole ? broadcastWhole(input) : connectAndBroadcast(input);
        }
    }

    private ReconnectingClient connect() {
        return new ReconnectingClient(node::connect, stdio::printError);
    }

    private int connectAndBroadcast(InputStream input) throws InterruptedException {
        try (ReconnectingClient client = connect()) {
            return broadcastLines(client, input);
        } catch (RumorException e) {
            // No line was sent yet. `broadcastLines` reports the errors of sent lines.
            stdio.printError(e.getMessage());
            stdio.printError(firstUnconfirmed(1));
            return ExitCode.of(e).number();
        }
    }

    private void checkUsage() {
        if (text != null && file != null) {
            throw usageError("TEXT and --file cannot be combined");
        }
        if (text != null && whole) {
            throw usageError("TEXT and --whole cannot be combined");
        }
        if (json && quiet) {
            throw usageError("--json and --quiet cannot be combined");
        }
        int topicBytes = topic.getBytes(StandardCharsets.UTF_8).length;
        if (topicBytes > RumorClient.MAX_TOPIC_BYTES) {
            throw usageError("--topic: must have at most " + RumorClient.MAX_TOPIC_BYTES + " bytes, not " + topicBytes);
        }
        wait = waitOptions.toWait(spec);
        missingReceipts = new MissingReceipts(wait);
    }

    private static InputStream open(File file) {
        try {
            return new FileInputStream(file.getAbsoluteFile());
        } catch (FileNotFoundException e) {
            throw RumorException.failed("cannot read " + e.getMessage());
        }
    }

    /// The lines of a pipe keep the timeout, because they can have to wait for a slow member.
    private ReconnectingClient connectForOne() {
        node.endWithin(waitOptions.handledWithin().orElse(wait.within()));
        return connect();
    }

    private int broadcastText() {
        try (ReconnectingClient client = connectForOne()) {
            return broadcastOne(client, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private int broadcastWhole(InputStream input) {
        try (ReconnectingClient client = connectForOne()) {
            int limit = (int) Math.min(client.current().status().limits().maxPayload(), RumorClient.MAX_PAYLOAD_BYTES);
            if (file == null && stdio.isInteractive()) {
                stdio.writeError("Reading one record from standard input. Press Ctrl-D to finish.\n");
            }
            byte[] payload = input.readNBytes(limit + 1);
            if (payload.length > limit) {
                throw RumorException.failed("the input has more than " + Quantity.number(limit)
                        + " bytes, the node's limit for a record (--max-payload); nothing was stored");
            }
            require(payload.length > 0 || file != null, EMPTY_INPUT);
            return broadcastOne(client, payload);
        } catch (IOException e) {
            throw RumorException.failed("cannot read the input: " + e.getMessage());
        }
    }

    private int broadcastOne(ReconnectingClient client, byte[] payload) {
        Optional<HandledBroadcaster> handled = handledBroadcaster(client);
        if (handled.isPresent()) {
            return handled.get().send(payload);
        }
        printIds(client.current().broadcast(topic, payload, wait));
        stdio.out().flush();
        return reportMissingReceipts();
    }

    /// Empty without `--wait handled`.
    private Optional<HandledBroadcaster> handledBroadcaster(ReconnectingClient client) {
        return waitOptions
                .handledWithin()
                .map(within -> new HandledBroadcaster(client, topic, within, json, quiet, stdio));
    }

    private int broadcastLines(ReconnectingClient client, InputStream input) throws InterruptedException {
        if (file == null && stdio.isInteractive()) {
            stdio.writeError("Reading from standard input. Each line becomes one record. Press Ctrl-D to finish.\n");
        }
        LineReader bytes = new LineReader(input, RumorClient.MAX_PAYLOAD_BYTES);
        LineReader lines = raw ? bytes : bytes.asText(stdio::printError);
        int code = broadcastLines(client, lines);
        boolean waits = !wait.isLocal() || waitOptions.handledWithin().isPresent();
        require(!waits || lines.count() > 0 || code != ExitCode.DONE.number(), EMPTY_INPUT);
        return code;
    }

    private int broadcastLines(ReconnectingClient client, LineReader lines) throws InterruptedException {
        Optional<HandledBroadcaster> handled = handledBroadcaster(client);
        if (handled.isEmpty()) {
            return broadcastInBatches(client, lines);
        }
        try (ReconnectingClient sender = connect()) {
            var broadcaster = new LineBroadcaster(sender, topic, wait, lines, RESTART_TIME);
            return handled.get().sendLines(broadcaster, this::reportFailure);
        }
    }

    private int broadcastInBatches(ReconnectingClient client, LineReader lines) throws InterruptedException {
        LineBroadcaster broadcaster = new LineBroadcaster(client, topic, wait, lines, RESTART_TIME).start();
        long lastConfirmed = 0;
        try (Progress progress = new Progress(stdio, "stored", !quiet)) {
            for (LineBroadcaster.Batch batch = nextBatch(broadcaster); batch != null; batch = nextBatch(broadcaster)) {
                Acknowledgement acknowledgement;
                try {
                    acknowledgement = batch.await();
                } catch (RumorException e) {
                    progress.erase();
                    return reportFailure(batch, e, broadcaster.stop());
                }
                lastConfirmed = batch.last();
                printIds(acknowledgement);
                progress.advance(batch.lines(), batch.bytes());
            }
            stdio.out().flush();
            progress.erase();
            return reportMissingReceipts();
        } catch (Output.PipeClosedException closed) {
            String reason = "the reader of the record ids has closed the pipe";
            return reportOutputFailure(reason, broadcaster.stop(), lastConfirmed);
        } catch (RumorException notPrinted) {
            return reportOutputFailure(notPrinted.getMessage(), broadcaster.stop(), lastConfirmed);
        } finally {
            broadcaster.stop();
        }
    }

    /// Flushes the printed ids before it waits for an acknowledgement. So the command writes large blocks, but
    /// without delay.
    private LineBroadcaster.Batch nextBatch(LineBroadcaster broadcaster) throws InterruptedException {
        return broadcaster.next(stdio.out()::flush);
    }

    private void printIds(Acknowledgement acknowledgement) {
        missingReceipts.add(acknowledgement);
        for (int k = 0; k < acknowledgement.count() && !quiet; k++) {
            Object line =
                    json ? JsonFormat.acknowledgement(acknowledgement, k, !wait.isLocal()) : acknowledgement.id(k);
            stdio.out().println(line);
        }
    }

    private int reportMissingReceipts() {
        if (missingReceipts.isEmpty()) {
            return ExitCode.DONE.number();
        }
        stdio.printError(missingReceipts.message());
        return ExitCode.TIMED_OUT.number();
    }

    /// Reports the refused line and the first line that was not confirmed.
    private int reportFailure(
            LineBroadcaster.Batch failed, RumorException reason, List<LineBroadcaster.Batch> sentAfter) {
        stdio.out().flush();
        boolean refused = reason.kind() == RumorException.Kind.FAILED;
        stdio.printError(
                (refused ? "line " + (failed.first() + reason.recordIndex()) + ": " : "") + reason.getMessage());
        stdio.printError(firstUnconfirmed(failed.first()));
        long lastSent = sentAfter.isEmpty()
                ? failed.last()
                : sentAfter.get(sentAfter.size() - 1).last();
        if (!refused && lastSent >= failed.first()) {
            stdio.printError(unknownOutcome(failed.first(), lastSent));
        }
        if (!missingReceipts.isEmpty()) {
            stdio.printError(missingReceipts.message());
        }
        return ExitCode.of(reason).number();
    }

    /// Reports that the ids cannot be written, because the disk is full or the reader has closed the pipe.
    private int reportOutputFailure(String reason, List<LineBroadcaster.Batch> sentAfter, long lastConfirmed) {
        long last = lastConfirmed;
        for (LineBroadcaster.Batch batch : sentAfter) {
            last = isStored(batch) ? batch.last() : last;
        }
        stdio.printError(reason + "; stopped after line " + last + " (--quiet prints no ids)");
        return ExitCode.FAILED.number();
    }

    private static String firstUnconfirmed(long line) {
        return "the first line that was not confirmed is line " + line;
    }

    private static String unknownOutcome(long first, long last) {
        return first == last
                ? "line " + first + " was sent, but it is unknown whether it was stored"
                : "lines " + first + " to " + last + " were sent, but it is unknown whether they were stored";
    }

    private static boolean isStored(LineBroadcaster.Batch batch) {
        try {
            batch.await();
            return true;
        } catch (RumorException e) {
            return false;
        }
    }
}
