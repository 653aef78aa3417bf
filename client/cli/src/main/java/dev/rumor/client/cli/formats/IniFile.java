package dev.rumor.client.cli.formats;

import dev.rumor.client.cli.formats.ImportDialect.Rule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Parses an INI file: `port` in the section `[db]` becomes `db/port`. The format has no standard, and each library
/// reads one dialect without reporting the lines that others read differently.
@NullMarked
final class IniFile {

    private static final Pattern SECTION = Pattern.compile("\\[([^\\[\\]]++)]\\h*+([#;].*)?");
    private static final Pattern ENTRY = Pattern.compile("([^\\[=:][^=:]*+)[=:](.*)", Pattern.DOTALL);
    private static final Pattern FLAG = Pattern.compile("([\\p{L}\\p{N}_.-]++)\\h*+([#;].*)?");
    private static final Pattern NO_CONTENT = Pattern.compile("\\h*+([#;].*)?", Pattern.DOTALL);

    /// The space distinguishes an entry from a URL or an address in a list.
    private static final Pattern NAME_WITH_COLON = Pattern.compile("\\h*+[\\p{L}\\p{N}_.-]++\\h*+:\\h");

    private final List<String> lines;
    private final ImportDialect dialect;
    private final ValueText values;

    /// The number of lines that were read.
    private int line;

    private IniFile(String text, ImportDialect dialect) {
        this.lines = text.lines().toList();
        this.dialect = dialect;
        // A backslash in an INI file is usually a part of a Windows path.
        this.values = new ValueText(dialect, "#;", dialect.choice(Rule.ESCAPES, "none"));
    }

    static List<InputKey> parse(String text, ImportDialect dialect) {
        IniFile file = new IniFile(text, dialect);
        Map<String, InputKey> keys = new LinkedHashMap<>();
        String prefix = "";
        while (file.skipToContent()) {
            String next = file.lines.get(file.line++);
            Matcher section = SECTION.matcher(next.strip());
            if (section.matches()) {
                // Git writes a subsection as [remote "origin"].
                prefix = section.group(1).strip().replaceFirst("^(\\S++)\\h++\"(.*)\"$", "$1/$2") + "/";
            } else {
                dialect.put(keys, file.entry(prefix, next));
            }
        }
        return List.copyOf(keys.values());
    }

    private boolean skipToContent() {
        while (line < lines.size() && NO_CONTENT.matcher(lines.get(line)).matches()) {
            line++;
        }
        return line < lines.size();
    }

    private InputKey entry(String prefix, String text) {
        int firstLine = line;
        Matcher flag = FLAG.matcher(text.strip());
        Matcher entry = ENTRY.matcher(text.strip());
        if (flag.matches()) {
            return InputKey.set(prefix + flag.group(1), "", firstLine);
        } else if (!entry.matches()) {
            throw InputError.at(line, "expected [section] or name = value");
        }
        if (entry.group(1).contains("\u00a0") || entry.group(2).stripLeading().startsWith("\u00a0")) {
            throw InputError.at(line, "a no-break space (U+00A0) would be stored as text: use a space, or quotes");
        }
        StringBuilder value = new StringBuilder(value(entry.group(2)));
        boolean isBlock = value.isEmpty();
        while (skipToContent() && indent(lines.get(line)) > indent(text) && continues(lines.get(line), isBlock)) {
            value.append(value.isEmpty() ? "" : "\n").append(values.withoutComment(lines.get(line++), line));
        }
        return InputKey.set(prefix + entry.group(1).strip(), value.toString(), firstLine);
    }

    /// Python continues a value in a deeper line, and most other programs ignore the indentation.
    private boolean continues(String deeper, boolean isBlock) {
        if (SECTION.matcher(deeper.strip()).matches()) {
            return false;
        } else if (deeper.contains("=")
                || NAME_WITH_COLON.matcher(deeper).lookingAt()
                || (!isBlock && FLAG.matcher(deeper.strip()).matches())) {
            dialect.dependsOn(Rule.INDENTED, line + 1);
        }
        return dialect.is(Rule.INDENTED, "value");
    }

    private static int indent(String text) {
        return text.length() - text.stripLeading().length();
    }

    private String value(String text) {
        String raw = text.strip();
        boolean hasQuote = (raw.startsWith("\"") || raw.startsWith("'")) && dialect.is(Rule.QUOTES, "strip");
        int end = hasQuote ? values.closingQuote(raw, 0) : -1;
        if (end < 0 || !NO_CONTENT.matcher(raw.substring(end + 1)).matches()) {
            return unescape(values.withoutComment(text, line), false);
        }
        dialect.dependsOn(Rule.QUOTES, line);
        return raw.startsWith("'") ? raw.substring(1, end) : unescape(raw.substring(1, end), true);
    }

    private String unescape(String raw, boolean isQuoted) {
        StringBuilder value = new StringBuilder();
        for (int k = 0; k < raw.length(); ) {
            k = values.append(raw, k, isQuoted, line, value);
        }
        return value.toString();
    }
}
