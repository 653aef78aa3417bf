package dev.rumor.client.cli;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.Wait;
import dev.rumor.client.text.Quantity;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

public final class ImportCommand implements Callable<Integer> {

    private static final String[] DESCRIPTION = {
        "Set the keys in a file that export has written, or in standard input.",
        "",
        "Existing values are replaced, and all other keys remain. Values that have expired in the meantime are "
                + "skipped. "
                + "Of each object, the command uses the keys key, value or value_base64, expires and while_up. With "
                + "\"deleted\": true instead of a value, it deletes the key. A value that is not a string is "
                + "stored as its JSON text. The keys id, node and time are allowed, and all others are errors.",
        "",
        "The command skips values with while_up that another node has written. Only that node can tie them to itself.",
        "",
        "If the command fails after it has imported some keys, it names the line from which to continue.",
        ""
    };

    /// The daemon accepts at most 8 MiB in one request.
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private static final int CHANGE_OVERHEAD_BYTES = 32;

    private static final int MAX_BATCH_CHANGES = 1_000;

    private File file;
    private long imported;
    private long skipped;

    /// All lines before this one have been imported or skipped.
    private int firstPendingLine;

    private final NodeOptions node = new NodeOptions();
    private final Stdio stdio;

    public ImportCommand(Stdio stdio) {
        this.stdio = stdio;
    }

    CommandSpec spec() {
        CommandBuilder command = new CommandBuilder("import", this, DESCRIPTION)
                .parameter(
                        PositionalParamSpec.builder()
                                .arity("0..1")
                                .paramLabel("FILE")
                                .description("Default: standard input."),
                        File::new,
                        path -> file = path);
        return node.addTo(command);
    }

    @Override
    public Integer call() throws IOException {
        try (InputStream opened = file == null ? null : KeyLines.open(file);
                RumorClient client = node.connect()) {
            importLines(new KeyLines(opened == null ? stdio.in() : opened), client);
            stdio.printError("imported " + keys(imported)
                    + (skipped == 0
                            ? ""
                            : ", skipped " + keys(skipped) + " that other nodes have set with --while-up"));
            return ExitCode.DONE.number();
        } catch (IOException | RumorException e) {
            if (imported > 0) {
                stdio.printError("imported " + keys(imported) + ", and stopped before line " + firstPendingLine);
            }
            throw e;
        }
    }

    private static String keys(long count) {
        return Quantity.number(count) + (count == 1 ? " key" : " keys");
    }

    private void importLines(KeyLines lines, RumorClient client) throws IOException {
        Status status = client.status();
        String node = status.name();
        long maxBytes = LineBroadcaster.batchBytes(status.limits(), MAX_BATCH_BYTES);
        List<KeyChange> batch = new ArrayList<>();
        long bytes = 0;
        for (KeyChange next = lines.next(); next != null; next = lines.next()) {
            if (next.whileUp() && lines.writer() != null && !lines.writer().equals(node)) {
                skipped++;
                continue;
            }
            int size = CHANGE_OVERHEAD_BYTES + next.key().length() + (next.value() == null ? 0 : next.value().length);
            if (!batch.isEmpty() && (bytes + size > maxBytes || batch.size() == MAX_BATCH_CHANGES)) {
                client.write(batch, Wait.local());
                imported += batch.size();
                firstPendingLine = lines.line();
                batch = new ArrayList<>();
                bytes = 0;
            }
            batch.add(next);
            bytes += size;
        }
        if (!batch.isEmpty()) {
            client.write(batch, Wait.local());
        }
        imported += batch.size();
    }
}
