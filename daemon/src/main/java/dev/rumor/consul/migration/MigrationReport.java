package dev.rumor.consul.migration;

import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.TerminalText;
import dev.rumor.settings.Setting;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings of a daemon that replaces an agent, and the findings about this replacement.
public final class MigrationReport {

    public enum Kind {
        PROBLEM("problems", "Would not work:"),
        UNKNOWN("unknown", "Unknown:"),
        NOTE("notes", "Notes:");

        private final String field;
        private final String heading;

        Kind(String field, String heading) {
            this.field = field;
            this.heading = heading;
        }
    }

    private static final int MAX_FINDINGS = 1000;

    private final Map<String, Setting<?>> known = new LinkedHashMap<>();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<Kind, List<String>> findings = new EnumMap<>(Kind.class);

    public MigrationReport(List<Setting<?>> daemonSettings) {
        daemonSettings.forEach(each -> known.put(each.name(), each));
    }

    public void add(Kind kind, String finding) {
        List<String> all = findings(kind);
        if (all.size() <= MAX_FINDINGS && !all.contains(finding)) {
            all.add(all.size() < MAX_FINDINGS ? finding : "the report omits all after the first " + MAX_FINDINGS);
        }
    }

    public boolean has(Kind kind) {
        return !findings(kind).isEmpty();
    }

    private List<String> findings(Kind kind) {
        return findings.computeIfAbsent(kind, _ -> new ArrayList<>());
    }

    /// Reports a problem instead if the daemon would refuse the value.
    public void set(String name, String value) {
        Setting<?> setting = setting(name);
        try {
            if (!TerminalText.escape(value).equals(value)) {
                throw new IllegalArgumentException("must not contain control characters");
            }
            setting.parse(value);
            settings.put(name, value);
        } catch (IllegalArgumentException refused) {
            add(Kind.PROBLEM, setting.option() + ": " + refused.getMessage());
        }
    }

    /// Adds an element to a setting that is a list.
    void append(String name, String element) {
        set(name, get(name).map(list -> list + ",").orElse("") + element);
    }

    public Optional<String> get(String name) {
        return Optional.ofNullable(settings.get(name));
    }

    private Setting<?> setting(String name) {
        return Optional.ofNullable(known.get(name)).orElseThrow();
    }

    /// The words of the command for a POSIX shell. With `=`, no value can look like an option.
    private List<String> command() {
        Stream<String> options = settings.entrySet().stream()
                .map(each -> "--" + each.getKey()
                        + (setting(each.getKey()).isFlag() ? "" : "=" + TerminalText.shellWord(each.getValue())));
        return Stream.concat(Stream.of("rumor daemon"), options).toList();
    }

    public String text() {
        StringBuilder text = new StringBuilder(String.join(" \\\n    ", command()));
        for (Kind kind : Kind.values()) {
            text.append(has(kind) ? "\n\n" + kind.heading : "");
            findings(kind).forEach(each -> text.append("\n  ").append(TerminalText.escape(each)));
        }
        return text.toString();
    }

    public JsonObject json() {
        List<JsonObject> all = settings.entrySet().stream()
                .map(each -> new JsonObject().put("name", each.getKey()).put("value", each.getValue()))
                .toList();
        JsonObject json =
                new JsonObject().put("command", String.join(" ", command())).put("settings", all);
        Stream.of(Kind.values()).forEach(kind -> json.put(kind.field, findings(kind)));
        return json;
    }
}
