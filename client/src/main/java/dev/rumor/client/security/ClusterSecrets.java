package dev.rumor.client.security;

import dev.rumor.client.text.Utf8;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The secret that the nodes of a cluster share. During a rotation, there are two.
///
/// A secret is the source of an Ed25519 key. A node proves that it knows the secret with a signature, see
/// [Handshake]. A [Token] contains only the public key, so a client can recognise a node but cannot pretend to be one.
///
/// Release 0.2 derives a key from each whole line, including a byte order mark and a comment after the secret. Its
/// tokens know only this key, so the whole line remains valid in addition to the secret in it.
public final class ClusterSecrets {

    /// A handshake has room for the proofs of two secrets.
    private static final int MAX_SECRETS = 2;

    /// An attacker can compare the public key with the keys of all short secrets.
    private static final int MIN_CHARACTERS = 32;

    /// A random secret can start with `;` or `//`, so these start a comment only in a line with a space.
    private static final Pattern COMMENT = Pattern.compile("(?s)\\h*+(#.*|(;|//)\\H*+\\h.*|;|//)?");

    private static final Pattern SECRET = Pattern.compile("(?s)\uFEFF?\\h*+(\\H{" + MIN_CHARACTERS + ",}+)(\\h++#.*)?");

    private final Path file;
    private final List<String> wholeLines = new ArrayList<>();
    private final List<String> bareSecrets = new ArrayList<>();
    private final List<byte[]> authoritySeeds = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private ClusterSecrets(Path file) {
        this.file = file;
    }

    /// Returns a new random secret.
    public static String generate() {
        return Encoding.text(Encoding.random());
    }

    /// Reads a file with one or two secrets, each on its own line, and any number of comments.
    ///
    /// @throws IOException with a sentence for the user if the file cannot be read or has no valid secret
    public static ClusterSecrets read(Path file) throws IOException {
        ClusterSecrets secrets = new ClusterSecrets(file);
        List<String> lines =
                CredentialFiles.read(file, "secret").lines().map(String::strip).toList();
        int formerSecret = 0;
        for (int k = 0; k < lines.size(); k++) {
            String line = lines.get(k);
            if (!COMMENT.matcher(Utf8.withoutMarks(line)).matches()) {
                secrets.addSecret(line, k + 1);
            } else if (line.length() >= MIN_CHARACTERS) {
                secrets.warnAboutComment(k + 1);
                formerSecret = k + 1;
            }
        }
        int count = secrets.wholeLines.size();
        if (count == 0) {
            throw new IOException("the secret file " + file + " contains no secret"
                    + (formerSecret == 0
                            ? "; create one with 'rumor secret'"
                            : ": line " + formerSecret + " is a comment, although Rumor 0.2 accepted it as a secret;"
                                    + " add the same line from 'rumor secret' on all hosts, and renew the tokens"));
        }
        if (count > MAX_SECRETS) {
            throw new IOException("the secret file " + file + " has " + count
                    + " secrets: it needs one, or two while you replace it; start a comment with #");
        }
        return secrets;
    }

    private void addSecret(String line, int number) throws IOException {
        String place = "line " + number + " of " + file;
        if (line.contains("\uFFFD")) {
            throw new IOException("the secret in " + place + " is not UTF-8 text; create one with 'rumor secret'");
        }
        if (line.length() < MIN_CHARACTERS) {
            throw new IOException("the secret in " + place + " is too short: it needs at least " + MIN_CHARACTERS
                    + " characters; create one with 'rumor secret', or start a comment with #");
        }
        wholeLines.add(line);
        if (line.matches("\".*\"|'.*'")) {
            warnings.add(place + " has quotes, which are part of the secret; all hosts need the same line");
        }
        Matcher secret = SECRET.matcher(line);
        authoritySeeds.add(Encoding.hash("https authority", Encoding.utf8(secret.matches() ? secret.group(1) : line)));
        if (!secret.matches()) {
            warnings.add(place + " contains spaces, and the whole line is used as a secret; if it is a comment,"
                    + " start it with #");
        } else if (!secret.group(1).equals(line)) {
            bareSecrets.add(secret.group(1));
            warnings.add(
                    place + " has a byte order mark or other text next to the secret; tokens of Rumor 0.2 need this"
                            + " text, so run 'rumor token --renew' for all tokens before you remove it");
        }
    }

    private void warnAboutComment(int number) {
        warnings.add("ignored the comment in line " + number + " of " + file + "; Rumor 0.2 accepted such a line as a"
                + " secret, and its tokens trust every host that knows the line: remove the line on all hosts, and"
                + " run 'rumor token --renew' for these tokens");
    }

    /// Sentences for the user about lines of the file. They never contain the text of a line.
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /// The keys that a node proves. With two secrets in the file, only the whole lines fit into a handshake.
    public List<byte[]> privateKeys() {
        return secrets().limit(MAX_SECRETS).map(ClusterSecrets::privateKey).toList();
    }

    /// The sources of the authorities for HTTPS, in the order of the file. Text next to a secret does not change them.
    public List<byte[]> authoritySeeds() {
        return List.copyOf(authoritySeeds);
    }

    /// The keys that a token trusts.
    public List<String> publicKeys() {
        return secrets()
                .map(each -> Encoding.text(new SigningKey(privateKey(each)).publicKey()))
                .toList();
    }

    private Stream<String> secrets() {
        return Stream.concat(wholeLines.stream(), bareSecrets.stream());
    }

    private static byte[] privateKey(String secret) {
        return Encoding.hash("cluster key", Encoding.utf8(secret));
    }
}
