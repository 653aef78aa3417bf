package dev.rumor.trial.fleet;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Collects the outcomes, compares them with the targets, and formats them in Markdown.
final class Table {

    record Cell(Row row, Variant variant) {}

    /// From best to worst.
    private enum Verdict {
        MET("yes"),
        NOT_COMPARED("not compared"),
        MISSED("**no**");

        final String text;

        Verdict(String text) {
            this.text = text;
        }
    }

    private final Map<Cell, Outcome> outcomes = new ConcurrentHashMap<>();
    private final boolean checksFigures;

    Table(boolean checksFigures) {
        this.checksFigures = checksFigures;
    }

    void put(Row row, Variant variant, Outcome outcome) {
        outcomes.put(new Cell(row, variant), outcome);
    }

    boolean hasMissedTarget() {
        return rows().anyMatch(row -> verdict(row) == Verdict.MISSED);
    }

    List<String> lines() {
        List<Variant> columns = outcomes.keySet().stream()
                .map(Cell::variant)
                .distinct()
                .sorted()
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add(line("Cluster", "Case", columns.stream().map(each -> each.title), "Target", "Met"));
        lines.add("|---".repeat(columns.size() + 4) + "|");
        rows().forEach(row -> lines.add(line(
                row.layout.title,
                row.title,
                columns.stream().map(each -> text(new Cell(row, each))),
                row.target.text(),
                verdict(row).text)));
        return lines;
    }

    private Stream<Row> rows() {
        return outcomes.keySet().stream().map(Cell::row).distinct().sorted();
    }

    private String text(Cell cell) {
        Outcome outcome = outcomes.get(cell);
        if (outcome == null) {
            return "";
        }
        String text = outcome.text().replaceAll("\\s+", " ").replace("|", "\\|");
        return text
                + ratio(cell)
                        .map(each -> String.format(Locale.ROOT, "; ratio %.2f", each))
                        .orElse("");
    }

    /// Consul has no targets.
    private Verdict verdict(Row row) {
        return Stream.of(new Cell(row, Variant.OPEN), new Cell(row, Variant.SECURED))
                .filter(outcomes::containsKey)
                .map(this::verdict)
                .max(Verdict::compareTo)
                .orElse(Verdict.NOT_COMPARED);
    }

    private Verdict verdict(Cell cell) {
        Outcome outcome = outcomes.get(cell);
        Target target = cell.row().target;
        if (!outcome.isCorrect()) {
            return Verdict.MISSED;
        }
        boolean isRelative = target.reference()
                .filter(select -> !select.apply(cell).equals(cell))
                .isPresent();
        if (!checksFigures && (isRelative || !target.limits().isEmpty())) {
            return Verdict.NOT_COMPARED;
        }
        if (!target.allows(outcome.figures())) {
            return Verdict.MISSED;
        }
        if (isRelative && reference(cell).isEmpty()) {
            return Verdict.NOT_COMPARED;
        }
        boolean isMet = !isRelative
                || ratio(cell).filter(each -> each <= target.maxRatio()).isPresent();
        return isMet ? Verdict.MET : Verdict.MISSED;
    }

    private Optional<Outcome> reference(Cell cell) {
        return cell.row()
                .target
                .reference()
                .map(select -> select.apply(cell))
                .filter(other -> !other.equals(cell))
                .map(outcomes::get);
    }

    private Optional<Double> ratio(Cell cell) {
        return reference(cell)
                .flatMap(Table::figure)
                .flatMap(base -> figure(outcomes.get(cell)).map(own -> own / base));
    }

    private static Optional<Double> figure(Outcome outcome) {
        return outcome.figures().stream().findFirst();
    }

    private static String line(String cluster, String title, Stream<String> cells, String target, String verdict) {
        return "| " + String.join(" | ", cluster, title, String.join(" | ", cells.toList()), target, verdict) + " |";
    }
}
