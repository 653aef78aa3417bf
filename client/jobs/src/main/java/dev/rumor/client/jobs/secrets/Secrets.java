package dev.rumor.client.jobs.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.formats.InputText;
import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.text.Utf8;
import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Recognises and decrypts the files of age and SOPS.
@NullMarked
public final class Secrets {

    private static final Pattern AGE = Pattern.compile("age-encryption\\.org/v1(\r?\n|$)");
    private static final Pattern ARMORED_AGE = Pattern.compile("(?m)\\s*+-----BEGIN AGE ENCRYPTED FILE-----\\h*$");

    /// The value of a setting such as `cache.max.age`.
    private static final Pattern DURATION = Pattern.compile("-?\\d{1,19} ?[a-z]{0,7}\\R?");

    private static final Pattern PRIVATE_KEY = Pattern.compile("AGE-SECRET-KEY-[A-Z0-9-]+");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path identity;

    /// @param identity is read for each value, so an operator can replace it
    public Secrets(Path identity) {
        this.identity = identity.toAbsolutePath();
    }

    /// Also true for a damaged file, which must not be installed as plain text.
    public static boolean isEncrypted(String name, byte[] value) {
        if (value.length == 0) {
            return name.matches(".*\\.(age|(sops|enc)(\\.\\w+)?)"); // a failed encryption leaves an empty file
        }
        String text = text(value);
        return isAge(text)
                || SopsFile.hasCiphertext(text)
                || (name.endsWith(".age") && !DURATION.matcher(text).matches());
    }

    /// @throws RumorException with a message that quotes neither the value nor the identity
    public byte[] decrypt(String name, byte[] value) {
        String text = text(value);
        try {
            String keyFile = CredentialFiles.read(identity, "identity");
            if (!isAge(text)) {
                return runSops(SopsFile.parse(name, text), keyFile);
            }
            boolean isBinary = AGE.matcher(text).lookingAt();
            return runAge(isBinary ? value : armor(text).getBytes(UTF_8), keyFile);
        } catch (IOException e) {
            throw failure(name, e);
        }
    }

    /// The decrypted document with a word in place of each secret. The word changes with the ciphertext.
    ///
    /// @throws RumorException if the structure of the file is damaged
    public static byte[] masked(String name, byte[] value) {
        String text = text(value);
        try {
            return (isAge(text) ? word(text) : SopsFile.parse(name, text).masked(Secrets::word)).getBytes(UTF_8);
        } catch (IOException e) {
            throw failure(name, e);
        }
    }

    private static RumorException failure(String name, IOException cause) {
        return RumorException.failed("cannot decrypt " + name + ": " + cause.getMessage());
    }

    private static String word(String ciphertext) {
        return "secret-" + Sha256.hex(ciphertext.getBytes(UTF_8)).substring(0, 6);
    }

    /// Undoes the changes of editors, git and PowerShell on Windows. Invalid bytes are no error, because a file of age
    /// is binary after its header.
    private static String text(byte[] value) {
        return Utf8.withoutMark(new String(value, InputText.encodingOf(value))).replace("\r\n", "\n");
    }

    private static boolean isAge(String text) {
        return AGE.matcher(text).lookingAt() || ARMORED_AGE.matcher(text).lookingAt();
    }

    private static String armor(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /// Other kinds of identities would start a plugin, or ask for a passphrase.
    private String privateKeys(String keyFile) throws IOException {
        String keys = keyFile.lines()
                .flatMap(line -> CredentialFiles.words(line).stream())
                .filter(PRIVATE_KEY.asMatchPredicate())
                .collect(Collectors.joining("\n"));
        if (keys.isEmpty()) {
            throw new IOException(
                    "the identity file " + identity + " has no line AGE-SECRET-KEY-...; create it with age-keygen");
        }
        return keys;
    }

    private byte[] runSops(SopsFile file, String keyFile) throws IOException {
        return DecryptionProcess.run(
                List.of(
                        "sops",
                        "--config=/dev/null",
                        "--decrypt",
                        "--input-type=" + file.format(),
                        "--output-type=" + file.format(),
                        "/dev/stdin"),
                Map.of("SOPS_AGE_KEY", privateKeys(keyFile), "SOPS_DISABLE_VERSION_CHECK", "1"),
                file.forAgeOnly().getBytes(UTF_8),
                TIMEOUT);
    }

    private byte[] runAge(byte[] ciphertext, String keyFile) throws IOException {
        String keys = privateKeys(keyFile);
        if (Stream.of(keyFile.split("\r?\n"))
                .allMatch(line -> line.isEmpty()
                        || (line.startsWith("#") && !line.contains("\r"))
                        || PRIVATE_KEY.matcher(line).matches())) {
            return DecryptionProcess.run(
                    List.of("age", "-d", "-i", identity.toString()), Map.of(), ciphertext, TIMEOUT);
        }
        // age refuses an identity with a byte order mark, spaces or a lone CR. The cleaned keys need the only pipe.
        Path copy = Files.createTempFile("rumor", ".age");
        try {
            Files.write(copy, ciphertext);
            return DecryptionProcess.run(
                    List.of("age", "-d", "-i", "-", copy.toString()), Map.of(), keys.getBytes(UTF_8), TIMEOUT);
        } finally {
            Files.deleteIfExists(copy);
        }
    }
}
