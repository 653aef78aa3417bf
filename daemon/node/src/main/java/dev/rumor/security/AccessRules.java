package dev.rumor.security;

import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.security.Rights;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The content of an access file. Each line has the name of a client, followed by rights or by the id of a token.
///
/// ```
/// billing  write orders.*  get billing/
/// billing  token ID
/// ```
final class AccessRules {

    /// A topic or a key can contain these characters, so they are not an error.
    private static final Pattern DOUBTFUL = Pattern.compile("^[\"']|[,;]$|[\\h\uFFFD]");

    static final AccessRules NONE = new AccessRules();

    private final Map<String, List<Rights.Rule>> rules = new HashMap<>();
    private final Map<String, String> namesByKey = new HashMap<>();
    private final Map<String, String> namesByBearerHash = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    private AccessRules() {}

    /// @throws IOException with a sentence for the user
    static AccessRules read(Path file) throws IOException {
        AccessRules access = new AccessRules();
        List<List<String>> lines = CredentialFiles.readWords(file, "access");
        for (int k = 0; k < lines.size(); k++) {
            List<String> words = lines.get(k);
            if (words.stream().anyMatch(DOUBTFUL.asPredicate())) {
                access.warnings.add("line " + (k + 1) + " of " + file + " has a quote, a comma, a semicolon, a no-break"
                        + " space or invalid UTF-8, which is part of the topic or prefix; separate rights by spaces");
            }
            try {
                if (!words.isEmpty()) {
                    access.add(Rights.parseName(words.getFirst()), words.subList(1, words.size()));
                }
            } catch (IllegalArgumentException invalid) {
                throw new IOException(
                        "invalid access file " + file + ", line " + (k + 1) + ": " + invalid.getMessage(), invalid);
            }
        }
        access.rules.replaceAll((name, all) -> List.copyOf(all));
        return access;
    }

    private void add(String name, List<String> words) {
        List<Rights.Rule> own = rules.computeIfAbsent(name, unused -> new ArrayList<>());
        if (words.isEmpty() || !words.getFirst().equals("token")) {
            own.addAll(Rights.parseRules(words));
            return;
        }
        if (words.size() != 2 || !words.getLast().matches("[\\w-]{43}\\.[\\w-]{43}")) {
            throw new IllegalArgumentException("expected 'NAME token ID' as printed by 'rumor token'");
        }
        String[] id = words.getLast().split("\\.");
        String other = namesByKey.put(id[0], name);
        if (other != null && !other.equals(name)) {
            throw new IllegalArgumentException("the token already belongs to '" + other + "'");
        }
        namesByBearerHash.put(id[1], name);
    }

    /// Sentences for the user about lines that probably grant other rights than intended.
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    Optional<Rights> ofName(String name) {
        return Optional.ofNullable(rules.get(name)).map(all -> new Rights(name, all));
    }

    Optional<Rights> ofKey(String publicKey) {
        return Optional.ofNullable(namesByKey.get(publicKey)).flatMap(this::ofName);
    }

    Optional<Rights> ofBearerHash(String hash) {
        return Optional.ofNullable(namesByBearerHash.get(hash)).flatMap(this::ofName);
    }
}
