package dev.rumor.operator;

import java.util.Map;

/// The keys of the jobs, and the model of the files that they become.
final class Site {

    static final String BASE = Model.WEB + "base/";
    static final String RATE = BASE + "rate";

    /// The template reads the size only while this key is `on`.
    static final String CACHE = BASE + "cache";

    /// Becomes a file without a template, and can be absent.
    static final String EXTRA = BASE + "extra.conf";

    /// Belongs to the outer prefix, and to no job.
    static final String OUTSIDE = Model.DB + "host";

    static final Map<String, String> FIRST_KEYS = Map.of(
            BASE + "site.conf.peb",
            "{{ key('rate') }},{% if key('cache') == 'on' %}{{ key('size', 'default') }}{% endif %}",
            RATE,
            "v0",
            CACHE,
            "off");

    private Site() {}

    static String prefixOf(String zone) {
        return Model.WEB + "zone/" + zone + "/";
    }

    static String sizeOf(String zone) {
        return prefixOf(zone) + "size";
    }

    /// Returns the files of a host in the format of [JobHost#files].
    static String render(Map<String, String> keys, String zone) {
        String size = keys.get(CACHE).equals("on") ? keys.getOrDefault(sizeOf(zone), "default") : "";
        String extra = keys.containsKey(EXTRA) ? "extra.conf:" + keys.get(EXTRA) + " " : "";
        return extra + "site.conf:" + keys.get(RATE) + "," + size;
    }
}
