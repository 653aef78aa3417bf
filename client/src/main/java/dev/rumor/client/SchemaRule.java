package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A rule for the values of keys. A node refuses to write a value that breaks any rule whose pattern matches the key.
///
/// ```java
/// SchemaRule.ofFormat("limits/", "number");
/// SchemaRule.ofJsonSchema("apps/*.yaml", Files.readString(file));
/// ```
///
/// @param pattern a key, or a prefix that ends with `/`. A `*` matches any characters, including `/`
/// @param format one of [#FORMATS], or [#JSON_SCHEMA]. Later releases can add formats
/// @param jsonSchema the text of the schema; empty for the other formats
@NullMarked
public record SchemaRule(String pattern, String format, String jsonSchema) {
    /// The formats that check only the syntax.
    public static final List<String> FORMATS = List.of("json", "yaml", "toml", "number");

    public static final String JSON_SCHEMA = "json-schema";

    public SchemaRule {
        Arguments.required(pattern, "pattern");
        Arguments.required(format, "format");
        Arguments.required(jsonSchema, "jsonSchema");
    }

    /// @param format one of [#FORMATS]
    public static SchemaRule ofFormat(String pattern, String format) {
        return new SchemaRule(pattern, format, "");
    }

    /// Values are read as YAML or TOML if their key ends with `.yaml`, `.yml` or `.toml`, and as JSON otherwise.
    public static SchemaRule ofJsonSchema(String pattern, String jsonSchema) {
        return new SchemaRule(pattern, JSON_SCHEMA, jsonSchema);
    }
}
