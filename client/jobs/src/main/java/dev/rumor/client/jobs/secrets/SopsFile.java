package dev.rumor.client.jobs.secrets;

import dev.rumor.client.json.JsonStreams;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/// A file of SOPS, separated from its metadata.
///
/// sops has no option that disables key services, and contacts them if the age identity does not fit. So it gets
/// only [filtered metadata][SopsMetadata], in a place where the rest of the file cannot extend or replace it.
///
/// @param format as sops names it
/// @param body the file without metadata
/// @param forAgeOnly the input for sops
@NullMarked
record SopsFile(String format, String body, String forAgeOnly) {

    private static final String MARKER = "ENC[AES256_GCM,data:";

    /// Matches a real value, or one that is cut off, but not the shortened examples of a manual.
    private static final Pattern CIPHERTEXT =
            Pattern.compile(Pattern.quote(MARKER) + "([\\w+/=\\\\]*+,iv:[\\w+/\\\\]{43}|[\\w+/=,:]++\\z)");

    private static final Pattern VALUE = Pattern.compile(Pattern.quote(MARKER) + "[\\w+/=,:\\\\]*+]");
    private static final Pattern YAML_METADATA =
            Pattern.compile("(?md)^[\"']?sops[\"']? *:.*+(?:\n(?:[ \t].*+)?+$)*+\n?");
    private static final Pattern YAML_START = Pattern.compile("(?d)\\A((?:\\h*+(?:#.*+)?\n)*+)---\\h*\n");
    private static final Pattern INI_METADATA = Pattern.compile("(?md)^\\h*+\\[sops].*+(?:\n(?!\\h*\\[).*+)*+\n?");
    private static final Pattern DOTENV_METADATA = Pattern.compile("(?md)^sops_(.*+)\n?");

    /// Releases of sops write an age key on several lines, or on one with `\n`. All of them read the first form.
    private static final Pattern INI_ENTRY = Pattern.compile("(?d)(\\w++ *= *)\"*(-----BEGIN AGE ENCRYPTED FILE-----"
            + "[A-Za-z0-9+/=\\s\\\\]++-----END AGE ENCRYPTED FILE-----).*|.+");

    static boolean hasCiphertext(String text) {
        int first = text.indexOf(MARKER);
        return first >= 0 && CIPHERTEXT.matcher(text).find(first);
    }

    /// @throws IOException with a sentence for the user
    static SopsFile parse(String name, String text) throws IOException {
        if (text.stripLeading().startsWith("{")) {
            return json(name, text);
        }
        Matcher yaml = YAML_METADATA.matcher(text);
        if (yaml.find()) {
            return yaml(yaml.group(), yaml.replaceAll(""));
        }
        Matcher ini = INI_METADATA.matcher(text);
        if (ini.find()) {
            return ini(ini.group(), ini.replaceFirst(""));
        }
        if (text.contains("\nsops_mac=")) {
            return dotenv(text);
        }
        throw SopsMetadata.damaged();
    }

    String masked(UnaryOperator<String> word) {
        return format.equals("binary")
                ? word.apply(body)
                : VALUE.matcher(body).replaceAll(value -> word.apply(value.group()));
    }

    /// sops takes the metadata of the first document, and refuses a second `sops` in it. The first line therefore
    /// decides, however its parser reads the rest.
    private static SopsFile yaml(String metadata, String rest) throws IOException {
        String body = YAML_START.matcher(rest).replaceFirst("$1");
        return new SopsFile("yaml", body, "sops: " + SopsMetadata.filterTree(metadata) + "\n" + body);
    }

    private static SopsFile ini(String metadata, String body) throws IOException {
        if (body.contains("[sops]")) {
            throw SopsMetadata.damaged();
        }
        Stream<String> entries = INI_ENTRY
                .matcher(metadata)
                .results()
                .map(entry -> entry.group(2) == null
                        ? entry.group()
                        : entry.group(1) + "\"\"\"" + entry.group(2).replace("\\n", "\n") + "\"\"\"");
        return new SopsFile(
                "ini", body.stripTrailing() + "\n", body + "\n[sops]\n" + SopsMetadata.filterLines(entries, ""));
    }

    private static SopsFile dotenv(String text) throws IOException {
        String body = DOTENV_METADATA.matcher(text).replaceAll("").replaceAll("(?md)^\\h++$", "");
        Stream<String> metadata = DOTENV_METADATA.matcher(text).results().map(line -> line.group(1));
        return new SopsFile("dotenv", body, SopsMetadata.filterLines(metadata, "sops_") + body);
    }

    private static SopsFile json(String name, String text) throws IOException {
        Map<String, String> fields = jsonFields(text);
        String metadata = fields.remove("sops");
        // Go ignores the case of a name in JSON.
        if (metadata == null || fields.keySet().stream().anyMatch("sops"::equalsIgnoreCase)) {
            throw SopsMetadata.damaged();
        }
        String filtered = SopsMetadata.filterTree("{" + metadata.replace('\t', ' ') + "}");
        String body = String.join(",\n\t", fields.values());
        boolean isBinary = !name.endsWith(".json") && fields.keySet().equals(Set.of("data")) && body.endsWith("\"");
        return new SopsFile(
                isBinary ? "binary" : "json",
                "{\n\t" + body + "\n}\n",
                "{\"sops\":" + filtered + (body.isEmpty() ? "" : ",") + body + "}");
    }

    /// The text of each field, including its name.
    private static Map<String, String> jsonFields(String text) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        try (JsonParser json =
                JsonStreams.builder().build().createParser(ObjectReadContext.empty(), text.toCharArray())) {
            json.nextToken();
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                int start = (int) json.currentTokenLocation().getCharOffset();
                json.nextToken();
                json.skipChildren().finishToken();
                if (fields.put(name, text.substring(start, (int)
                                json.currentLocation().getCharOffset()))
                        != null) {
                    throw SopsMetadata.damaged();
                }
            }
            if (json.nextToken() != null) {
                throw SopsMetadata.damaged();
            }
        } catch (JacksonException invalid) {
            throw new IOException("it is not valid JSON", invalid);
        }
        return fields;
    }
}
