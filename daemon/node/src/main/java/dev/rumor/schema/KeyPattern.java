package dev.rumor.schema;

import java.util.List;

/// See [dev.rumor.client.SchemaRule#pattern].
///
/// @param parts the texts between the wildcards
record KeyPattern(List<String> parts) {
    static KeyPattern parse(String pattern) {
        return new KeyPattern(List.of((pattern.endsWith("/") ? pattern + "*" : pattern).split("\\*+", -1)));
    }

    /// All matching keys have this prefix.
    String prefix() {
        return parts.getFirst();
    }

    boolean matches(String key) {
        if (parts.size() == 1 || !key.startsWith(prefix())) {
            return key.equals(prefix());
        }
        int position = prefix().length();
        for (String part : parts.subList(1, parts.size() - 1)) {
            int found = key.indexOf(part, position);
            if (found < 0) {
                return false;
            }
            position = found + part.length();
        }
        return key.endsWith(parts.getLast()) && key.length() - parts.getLast().length() >= position;
    }
}
