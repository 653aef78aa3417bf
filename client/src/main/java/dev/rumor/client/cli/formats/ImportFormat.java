package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The formats of the files that `import` reads.
@NullMarked
enum ImportFormat {
    JSONL,
    CONSUL,
    ETCD,
    JSON,
    YAML,
    ENV,
    PROPERTIES;

    static final String NAMES = "jsonl, consul, etcd, json, yaml, env or properties";

    static ImportFormat parse(String name) {
        return Stream.of(values())
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("must be " + NAMES + ", not '" + name + "'"));
    }

    /// @param notes receives a sentence for each kind of data that is not imported
    List<InputKey> read(InputStream input, Consumer<String> notes) throws IOException {
        return switch (this) {
            case JSONL -> KeyLines.read(input);
            case CONSUL -> StoreExports.consul(JsonDocuments.parse(text(input)), notes);
            case ETCD -> StoreExports.etcd(JsonDocuments.parse(text(input)), notes);
            case JSON -> NestedKeys.of(JsonDocuments.parse(text(input)));
            case YAML -> NestedKeys.of(YamlDocuments.parse(text(input)));
            case ENV -> DotEnv.parse(text(input));
            case PROPERTIES -> properties(text(input));
        };
    }

    /// Returns the text without a byte order mark, and with LF as its only line end.
    private static String text(InputStream input) throws IOException {
        byte[] bytes = input.readAllBytes();
        String text = Utf8.decode(bytes).orElseThrow(() -> {
            long validLines = new String(bytes, ISO_8859_1)
                    .lines()
                    .takeWhile(line -> Utf8.decode(line.getBytes(ISO_8859_1)).isPresent())
                    .count();
            return InputKey.error((int) validLines + 1, KeyLines.wrongEncoding(bytes));
        });
        return Utf8.withoutMark(text).replace("\r\n", "\n").replace('\r', '\n');
    }

    private static List<InputKey> properties(String text) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException malformed) {
            throw RumorException.failed("\\u needs four hexadecimal digits in properties: write a backslash as \\\\");
        }
        return properties.stringPropertyNames().stream()
                .sorted()
                .map(name -> InputKey.set(name, properties.getProperty(name, ""), 0))
                .toList();
    }
}
