package dev.rumor.client.cli.formats;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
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
    TOML,
    INI,
    ENV,
    PROPERTIES;

    static final String NAMES = "jsonl, consul, etcd, json, yaml, toml, ini, env or properties";

    static ImportFormat parse(String name) {
        return Stream.of(values())
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("must be " + NAMES + ", not '" + name + "'"));
    }

    /// @param notes receives a sentence for each kind of data that is not imported
    List<InputKey> read(BufferedReader input, ImportDialect dialect, SkippedKeys skipped, Consumer<String> notes)
            throws IOException {
        dialect.checkAppliesTo(name().toLowerCase(Locale.ROOT));
        String text = this == JSONL ? "" : InputText.read(input);
        return switch (this) {
            case JSONL -> KeyLines.read(input, skipped);
            case CONSUL -> StoreExports.consul(JsonDocuments.parse(text), skipped, notes);
            case ETCD -> StoreExports.etcd(JsonDocuments.parse(text), notes);
            case JSON -> NestedKeys.of(JsonDocuments.parse(text), dialect);
            case TOML -> NestedKeys.of(TomlDocuments.parse(text), dialect);
            case ENV -> DotEnv.parse(text, dialect);
            case YAML -> KeyReferences.apply(Profiles.ofYaml(YamlDocuments.parse(text), dialect), this, dialect);
            case INI -> KeyReferences.apply(IniFile.parse(text, dialect), this, dialect);
            case PROPERTIES -> KeyReferences.apply(PropertyFile.parse(text, dialect), this, dialect);
        };
    }
}
