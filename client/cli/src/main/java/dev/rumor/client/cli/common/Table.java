package dev.rumor.client.cli.common;

import dev.rumor.client.text.TerminalText;
import java.util.ArrayList;
import java.util.List;

/// Prints rows of text with aligned columns.
public final class Table {

    private static final String GAP = "  ";

    private final List<List<String>> rows = new ArrayList<>();

    /// For each column, the length of its longest cell, including the rows that were printed.
    private final List<Integer> widths = new ArrayList<>();

    public Table row(String... cells) {
        List<String> row = new ArrayList<>(cells.length);
        for (int column = 0; column < cells.length; column++) {
            String cell = TerminalText.escape(cells[column]);
            row.add(cell);
            if (column == widths.size()) {
                widths.add(0);
            }
            widths.set(column, Math.max(widths.get(column), cell.length()));
        }
        rows.add(row);
        return this;
    }

    /// Prints the rows and removes them. Later rows have the same columns, unless they need wider ones.
    public void print(Output out) {
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < row.size(); column++) {
                line.append(row.get(column));
                // One long value in the last column must not cost time in each of the other rows.
                if (column < row.size() - 1) {
                    line.append(" ".repeat(widths.get(column) - row.get(column).length()))
                            .append(GAP);
                }
            }
            out.println(line.toString().stripTrailing());
        }
        rows.clear();
    }
}
