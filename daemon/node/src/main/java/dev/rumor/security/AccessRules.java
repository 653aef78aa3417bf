package dev.rumor.security;

import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.security.Rights;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    private static final Pattern ONLY_HERE = Pattern.compile("(?i)\\s#.*\\bonly here\\b");

    static final AccessRules NONE = new AccessRules();

    private final Map<String, List<Rights.Rule>> rules = new HashMap<>();
    private final Map<String, String> namesByKey = new HashMap<>();
    private final Map<String, String> keysByBearerHash = new HashMap<>();
    private final Map<String, String> texts = new HashMap<>();
    /// The names and keys whose lines have the comment `# only here`.
    private final Set<String> local = new HashSet<>();
    private final List<String> warnings = new ArrayList<>();

    private AccessRules() {}

    /// @throws IOException with a sentence for the user
    static AccessRules read(Path file) throws IOException {
        AccessRules access = new AccessRules();
        List<String> lines = CredentialFiles.read(file, "access").lines().toList();
        for (int k = 0; k < lines.size(); k++) {
            List<String> words = CredentialFiles.words(lines.get(k));
            if (words.stream().anyMatch(DOUBTFUL.asPredicate())) {
                access.warnings.add("line " + (k + 1) + " of " + file + " has a quote, a comma, a semicolon, a no-break"
                        + " space or invalid UTF-8, which is part of the topic or prefix; separate rights by spaces");
            }
            try {
                if (!words.isEmpty()) {
                    String subject = access.add(Rights.parseName(words.getFirst()), words.subList(1, words.size()));
                    if (ONLY_HERE.matcher(lines.get(k)).find()) {
                        access.local.add(subject);
                    }
                }
            } catch (IllegalArgumentException invalid) {
                throw new IOException(
                        "invalid access file " + file + ", line " + (k + 1) + ": " + invalid.getMessage(), invalid);
            }
        }
        access.rules.replaceAll((name, all) -> List.copyOf(all));
        return access;
    }

    /// Returns the key of the token in the line, or else the name.
    private String add(String name, List<String> words) {
        List<Rights.Rule> own = rules.computeIfAbsent(name, unused -> new ArrayList<>());
        if (words.isEmpty() || !words.getFirst().equals("token")) {
            own.addAll(Rights.parseRules(words));
            texts.merge(name, String.join(" ", words), (one, other) -> (one + " " + other).strip());
            return name;
        }
        if (words.size() != 2 || !words.getLast().matches("[\\w-]{43}\\.[\\w-]{43}")) {
            throw new IllegalArgumentException("expected 'NAME token ID' as printed by 'rumor token'");
        }
        String[] id = words.getLast().split("\\.");
        String other = namesByKey.put(id[0], name);
        if (other != null && !other.equals(name)) {
            throw new IllegalArgumentException("the token already belongs to '" + other + "'");
        }
        keysByBearerHash.put(id[1], id[0]);
        return id[0];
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

    Optional<String> keyOfBearerHash(String hash) {
        return Optional.ofNullable(keysByBearerHash.get(hash));
    }

    Set<String> names() {
        return rules.keySet();
    }

    Map<String, String> namesByKey() {
        return namesByKey;
    }

    /// The rights of a name as they stand in the file.
    String text(String name) {
        return texts.getOrDefault(name, "");
    }

    /// Whether a comment says that other hosts need not accept this name or key.
    boolean isLocal(String nameOrKey) {
        return local.contains(nameOrKey);
    }
}
