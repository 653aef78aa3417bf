package dev.rumor.acceptance;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Records by stream, in the order in which they were printed or read.
record Records(SortedMap<String, List<Record>> byStream) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /// @param id for example `n1~k3f9x2/e3k9x0a1b2c4`
    record Record(String id, String payload) {

        String stream() {
            return id.substring(0, id.lastIndexOf('/'));
        }

        @Override
        public String toString() {
            return id + (payload.length() > 80 ? " (" + payload.length() + " chars)" : " '" + payload + "'");
        }
    }

    Records() {
        this(new TreeMap<>());
    }

    /// Reads the output of `rumor read --json`.
    static Records read(Path file) {
        Records records = new Records();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode node = json(line);
                records.add(node.get("id").asString(), node.get("payload").asString());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return records;
    }

    /// Returns a field of a JSON object.
    static String field(String object, String name) {
        return json(object).get(name).asString();
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JacksonException e) {
            throw new AssertionError("not JSON: " + text, e);
        }
    }

    void add(String id, String payload) {
        Record added = new Record(id, payload);
        byStream.computeIfAbsent(added.stream(), _ -> new ArrayList<>()).add(added);
    }

    int count() {
        return byStream.values().stream().mapToInt(List::size).sum();
    }

    /// Describes the first difference, or returns empty if both have the same records in the same order. AssertJ
    /// would print all 100,000 records.
    Optional<String> differenceFrom(Records others) {
        if (!byStream.keySet().equals(others.byStream.keySet())) {
            return Optional.of("streams " + byStream.keySet() + ", not " + others.byStream.keySet());
        }
        return byStream.keySet().stream()
                .flatMap(stream -> difference(byStream.get(stream), others.byStream.get(stream)).stream())
                .findFirst();
    }

    private static Optional<String> difference(List<Record> these, List<Record> those) {
        for (int i = 0; i < Math.min(these.size(), those.size()); i++) {
            if (!these.get(i).equals(those.get(i))) {
                return Optional.of("record " + (i + 1) + " is " + these.get(i) + ", not " + those.get(i));
            }
        }
        return these.size() == those.size()
                ? Optional.empty()
                : Optional.of(these.size() + " records, not " + those.size());
    }
}
