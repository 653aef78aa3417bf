package dev.rumor.client.security;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A file with a key that only signs manifests. It has the line `key` of a [Token], so a token file is also valid.
@NullMarked
public final class SignerFile {

    private SignerFile() {}

    /// The text of a file with a new key.
    public static String generate() {
        return "# A key that signs files for the jobs of Rumor. Keep this file private.\nkey "
                + Encoding.text(Encoding.random()) + "\n";
    }

    /// @throws IOException with a sentence for the user, which does not quote the file
    public static SigningKey read(Path file) throws IOException {
        List<List<String>> keys = CredentialFiles.readWords(file, "key").stream()
                .filter(words -> !words.isEmpty() && words.get(0).equals("key"))
                .toList();
        if (keys.isEmpty()) {
            throw invalid(file, "the line 'key' is missing");
        }
        try {
            return new SigningKey(Encoding.parseKey(
                    String.join(" ", keys.get(0)).substring("key".length()).strip()));
        } catch (IllegalArgumentException damaged) {
            throw invalid(file, "its line 'key' is incomplete or was changed");
        }
    }

    private static IOException invalid(Path file, String cause) {
        return new IOException("the file " + file + " contains no key of a signer: " + cause
                + "; copy the whole file, or create one with 'rumor token --signer'");
    }
}
