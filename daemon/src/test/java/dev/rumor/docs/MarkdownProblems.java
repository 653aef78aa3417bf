package dev.rumor.docs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SourceSpan;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/// Finds the places where GitHub would not show a page as its author has meant it. Every text is valid Markdown, so the
/// parser reports no errors. This class compares the parsed nodes with their source instead.
final class MarkdownProblems {

    private static final Parser PARSER = Parser.builder()
            .extensions(List.of(TablesExtension.create()))
            .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
            .build();

    /// Also inside backticks, only a backslash keeps a pipe from ending the cell.
    private static final Pattern CELL_BORDER = Pattern.compile("(?<!\\\\)\\|");

    private static final Pattern ROW = Pattern.compile("^\\||-{3}:? *\\|");
    private static final Pattern MARKUP = Pattern.compile("(?<!\\\\)(`|\\*\\*|]\\(|]\\[|##|^#\\p{L})");
    private static final Pattern KNOWN_HTML =
            Pattern.compile("(?s)\\s*(<!--.*-->|</?(a|br|details|img|kbd|sub|summary|sup)\\b.*)");

    private final String page;
    private final List<String> problems = new ArrayList<>();

    private MarkdownProblems(String page) {
        this.page = page;
    }

    /// Each problem begins with the number of its line.
    static List<String> find(String page) {
        MarkdownProblems search = new MarkdownProblems(page);
        search.check(PARSER.parse(page));
        return search.problems;
    }

    private void check(Node node) {
        switch (node) {
            case TableBlock table -> checkTable(table);
            case TableRow row -> checkRow(row);
            case FencedCodeBlock block -> checkFence(block);
            case Paragraph _, IndentedCodeBlock _ -> forbid(node, ROW, "a row is not part of a table");
            case Text _ -> forbid(node, MARKUP, "markup appears as text");
            case HtmlInline html -> checkHtml(html, html.getLiteral());
            case HtmlBlock html -> checkHtml(html, html.getLiteral());
            case Heading _ when node.getSourceSpans().size() > 1 -> report(node, "a rule turns text into a heading");
            default -> {}
        }
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            check(child);
        }
    }

    /// GitHub differs from this parser in two ways: it refuses a separator with more cells than the header, and it
    /// continues a table with a line that has no pipe.
    private void checkTable(TableBlock table) {
        List<SourceSpan> lines = table.getSourceSpans();
        if (cells(source(lines.get(0))) != cells(source(lines.get(1)))) {
            report(table, "a row is not part of a table");
        }
        if (table.getNext() instanceof Paragraph next
                && next.getSourceSpans().getFirst().getLineIndex()
                        == lines.getLast().getLineIndex() + 1) {
            report(next, "a table includes a line of text; add an empty line");
        }
    }

    private static long cells(String row) {
        return CELL_BORDER.matcher(row).results().count() - 1;
    }

    /// The parser gives each row the cells of the header: it drops further ones, and adds empty ones.
    private void checkRow(TableRow row) {
        String line = source(row.getSourceSpans().getFirst());
        long written = cells(line);
        int shown = 0;
        for (Node cell = row.getFirstChild(); cell != null; cell = cell.getNext()) {
            shown++;
        }
        if (!line.startsWith("|") || !line.endsWith("|")) {
            report(row, "a table includes a line that does not begin and end with a pipe");
        } else if (written != shown) {
            report(row, "the header has " + shown + " cells, and this row has " + written);
        } else if (line.matches("(\\| *:?-{3,}:? *)+\\|")) {
            report(row, "a table includes the next table");
        }
    }

    /// A block without its own closing fence usually ends with that of the next block.
    private void checkFence(FencedCodeBlock block) {
        String fence = block.getFenceCharacter().repeat(block.getOpeningFenceLength());
        if (block.getClosingFenceLength() == null || block.getLiteral().contains(fence)) {
            report(block, "a code block is not closed");
        }
    }

    private void checkHtml(Node node, String html) {
        if (!KNOWN_HTML.matcher(html).matches()) {
            report(node, "text disappears as HTML");
        }
        forbid(node, ROW, "a row is not part of a table");
    }

    private void forbid(Node node, Pattern pattern, String problem) {
        node.getSourceSpans().stream()
                .filter(span -> pattern.matcher(source(span)).find())
                .findFirst()
                .ifPresent(span -> report(span, problem));
    }

    private String source(SourceSpan span) {
        return page.substring(span.getInputIndex(), span.getInputIndex() + span.getLength())
                .strip();
    }

    private void report(Node node, String problem) {
        report(node.getSourceSpans().getFirst(), problem);
    }

    private void report(SourceSpan span, String problem) {
        problems.add((span.getLineIndex() + 1) + ": " + problem);
    }
}
