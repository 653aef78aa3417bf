package dev.rumor.client;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The name and the tags in the settings of a daemon. No other member can change them.
@NullMarked
public record LocalHost(String name, Map<String, String> tags) {

    public LocalHost {
        Arguments.required(name, "name");
        tags = Collections.unmodifiableMap(new TreeMap<>(Arguments.required(tags, "tags")));
    }
}
