package dev.rumor.client.cli;

import dev.rumor.client.Author;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.cli.formats.KeyDiff;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/// Prints the entries of a history for people: as a table, or as differences.
@NullMarked
final class HistoryPrinter {

    /// More than the characters that a cell shows.
    private static final int MAX_CELL_BYTES = 1 << 10;

    private final Output out;
    private final boolean showsKeys;
    private final Table table = new Table();
    private long count;

    HistoryPrinter(Output out, boolean showsKeys) {
        this.out = out;
        this.showsKeys = showsKeys;
    }

    void addRow(HistoryEntry entry) {
        if (count++ == 0) {
            row("KEY", "TIME", "ID", "AUTHOR", "MESSAGE", "VALUE");
        }
        KeyValue value = entry.value();
        String message = message(entry).isEmpty() ? "-" : KeyWording.shorten(message(entry));
        row(value.key(), Timestamps.format(value.time()), value.id().toString(), author(entry), message, text(value));
        if (count % ListCommand.MAX_TABLE_ROWS == 0) {
            printRows();
        }
    }

    private void row(String... cells) {
        table.row(Arrays.copyOfRange(cells, showsKeys ? 0 : 1, cells.length));
    }

    void printRows() {
        table.print(out);
    }

    /// Reads the previous value separately, because in the history of a prefix, any amount of data can lie between
    /// two writes of a key.
    void printDifference(HistoryEntry entry, RumorClient client) {
        KeyValue value = entry.value();
        if (count++ > 0) {
            out.println("");
        }
        String time = Timestamps.format(value.time());
        new Table()
                .row(time, value.id().toString(), author(entry), message(entry))
                .print(out);
        HistoryReader older = new HistoryReader(client, HistoryQuery.ofKey(value.key()));
        if (older.skipTo(value.id()).isEmpty() || entry.followsGap()) {
            out.println("(this node may lack the write before this one)");
        }
        KeyValue before = older.hasNext() ? older.next().value() : null;
        new KeyDiff(out, false, HiddenValues.NONE)
                .print(KeyChange.set(value.key(), value.value()), before == null || before.isDeleted() ? null : before);
    }

    private static String message(HistoryEntry entry) {
        return entry.value().attributes().isLate()
                ? ("(may have restored a deleted key) " + entry.message()).strip()
                : entry.message();
    }

    private static String author(HistoryEntry entry) {
        return entry.author().map(Author::toString).orElse("-");
    }

    private static String text(KeyValue value) {
        if (value.isDeleted()) {
            return "(deleted)";
        }
        byte[] start = Arrays.copyOf(value.value(), Math.min(value.value().length, MAX_CELL_BYTES));
        return KeyWording.shorten(TerminalText.escape(start));
    }
}
