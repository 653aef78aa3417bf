package dev.rumor.client.jobs.template;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// All data that a template can read. A `RumorException` of any method fails the template, even if it has a default.
@NullMarked
public interface TemplateData {

    Optional<byte[]> key(String name);

    /// Returns the complete names of the keys that start with the prefix.
    List<String> names(String prefix);

    /// Returns the healthy instances, sorted. Their fields are strings, longs, lists and maps.
    List<Map<String, Object>> service(String name);

    String hostName();

    Map<String, String> hostTags();

    String revision();
}
