package dev.rumor.usage;

import dev.rumor.client.security.Rights;
import dev.rumor.client.text.ManifestKey;
import java.util.List;

/// A key or a prefix that one client reads. A prefix sorts directly before everything that it covers.
record Interest(String client, String key, boolean isPrefix) implements Comparable<Interest> {

    private static final String JOB = "job:";

    /// Each job has its own rows, so that it can replace them without hiding another program of its client.
    static String clientOfJob(String client, String job) {
        return (client.isEmpty() ? "" : client + "/") + JOB + job;
    }

    boolean belongsToJob(String job) {
        return ("/" + client).endsWith("/" + JOB + job);
    }

    /// A job reads a manifest only to verify other keys.
    boolean ignores(String other) {
        return ManifestKey.matches(other) && ("/" + client).contains("/" + JOB);
    }

    static List<Interest> ofPrefix(String client, String prefix, Rights rights) {
        return rights.readable(prefix).stream()
                .map(part -> new Interest(client, part, true))
                .toList();
    }

    boolean isAllKeys() {
        return isPrefix && key.isEmpty();
    }

    boolean covers(Interest other) {
        return isPrefix && client.equals(other.client) && other.key.startsWith(key);
    }

    /// Whether a key can belong to both.
    boolean overlaps(String other, boolean isOtherPrefix) {
        return key.equals(other) || isPrefix && other.startsWith(key) || isOtherPrefix && key.startsWith(other);
    }

    @Override
    public int compareTo(Interest other) {
        int order = client.equals(other.client) ? key.compareTo(other.key) : client.compareTo(other.client);
        return order != 0 ? order : Boolean.compare(other.isPrefix, isPrefix);
    }
}
