package dev.rumor.consul.syntax;

import static dev.rumor.consul.syntax.HclScanner.invalid;

import dev.rumor.client.text.InvalidTextException;
import dev.rumor.client.text.Utf8;
import dev.rumor.consul.syntax.JsonFields.TooLargeException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Reads HCL 1, the syntax of Consul's files. It has no expressions.
///
/// The library hcl4j follows Terraform instead: it refuses valid files of Consul, and accepts truncated ones.
public final class HclReader {

    static final int MAX_BYTES = 4 << 20;

    private final HclScanner scanner;
    private int valueCount;

    private HclReader(String text) {
        scanner = new HclScanner(text);
    }

    /// @throws IllegalArgumentException with the line and a sentence for the user
    public static JsonFields read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return parse(in.readNBytes(MAX_BYTES + 1));
        }
    }

    static JsonFields parse(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw tooLarge(lineAt(bytes, MAX_BYTES), MAX_BYTES + " bytes");
        }
        String text = decode(bytes);
        // JSON is valid HCL.
        return text.stripLeading().startsWith("{")
                ? JsonFields.parseFile(text, Set.of())
                : new HclReader(text).object(0, 1);
    }

    private static String decode(byte[] bytes) {
        try {
            return Utf8.decodeFile(bytes);
        } catch (InvalidTextException e) {
            throw invalid(e.line(), e.problem());
        }
    }

    private static int lineAt(byte[] bytes, int offset) {
        return 1
                + (int) IntStream.range(0, offset).filter(k -> bytes[k] == '\n').count();
    }

    private JsonFields object(int depth, int firstLine) {
        JsonFields object = new JsonFields(firstLine);
        Map<String, List<Object>> repeated = new HashMap<>();
        while (!(depth == 0 ? scanner.takeEnd() : takeClosing('}', firstLine))) {
            int line = scanner.advance();
            String name = scanner.name().orElseThrow(() -> invalid(line, "expected the name of a field"));
            Object value = scanner.take('=') ? value(depth + 1) : block(depth + 1, line);
            // Repeated blocks and lists add up. Of other values, the last one counts.
            if (value instanceof JsonFields || value instanceof List) {
                List<Object> all = repeated.computeIfAbsent(name, _ -> new ArrayList<>(1));
                boolean isFirst = all.isEmpty();
                all.addAll(value instanceof List<?> list ? list : List.of(value));
                value = isFirst ? value : all;
            }
            object.put(name, value, line);
            scanner.take(',');
        }
        return object;
    }

    /// `a "b" {}` means `a { b {} }`.
    private JsonFields block(int depth, int line) {
        count(depth, line);
        if (scanner.take('{')) {
            return object(depth, line);
        }
        String label = scanner.name().orElseThrow(() -> invalid(line, "expected '=' or '{' after the name"));
        JsonFields outer = new JsonFields(line);
        outer.put(label, block(depth + 1, line), line);
        return outer;
    }

    private Object value(int depth) {
        int line = scanner.advance();
        count(depth, line);
        if (scanner.take('{')) {
            return object(depth, line);
        }
        return scanner.take('[') ? list(depth, line) : scanner.literal();
    }

    private List<Object> list(int depth, int firstLine) {
        List<Object> elements = new ArrayList<>();
        boolean needsComma = false;
        while (!takeClosing(']', firstLine)) {
            if (scanner.take(',')) {
                needsComma = false;
            } else if (needsComma) {
                throw invalid(scanner.advance(), "expected ',' or ']'");
            } else {
                elements.add(value(depth + 1));
                needsComma = true;
            }
        }
        return elements;
    }

    private boolean takeClosing(char bracket, int firstLine) {
        if (scanner.takeEnd()) {
            throw invalid(firstLine, "the closing '" + bracket + "' is missing");
        }
        return scanner.take(bracket);
    }

    private void count(int depth, int line) {
        if (depth > JsonFields.MAX_DEPTH) {
            throw invalid(line, "more than " + JsonFields.MAX_DEPTH + " levels of nesting");
        }
        if (++valueCount > JsonFields.MAX_VALUES) {
            throw tooLarge(line, JsonFields.MAX_VALUES + " values");
        }
    }

    private static TooLargeException tooLarge(int line, String limit) {
        return new TooLargeException("line " + line + ": the file has more than " + limit + "; split it");
    }
}
