package dev.rumor.services.registry;

import dev.rumor.api.FileProblem;
import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.CredentialFiles;
import dev.rumor.security.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Encrypts the definitions of checks, which can contain passwords. A registration can then be a single entry of the
/// replicated map, although only its own member may read these definitions.
public final class CheckCipher {

    private static final String FILE = "checks.key";
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private final Optional<Path> file;

    /// Null until the first check, so that a node without checks has no file.
    private byte @Nullable [] key;

    /// Creating a cipher takes longer than encrypting a definition.
    private @Nullable Cipher cipher;

    private volatile boolean isSaved;

    /// @param directory empty if the node keeps nothing on disk
    /// @throws IOException with a sentence for the user
    public CheckCipher(Optional<Path> directory) throws IOException {
        file = directory.map(path -> path.resolve(FILE));
        if (file.isPresent() && Files.exists(file.get())) {
            String text = CredentialFiles.read(file.get(), "key").strip();
            if (!text.matches("\\p{XDigit}{" + 2 * KEY_BYTES + "}")) {
                throw new IOException(
                        file.get() + " is damaged: restore it, or delete it and register the health checks again");
            }
            key = HexFormat.of().parseHex(text);
            isSaved = true;
        }
    }

    public static List<FileProblem> checkFile(Path directory) {
        return FileProblem.find(
                "the key file " + directory.resolve(FILE), () -> new CheckCipher(Optional.of(directory)));
    }

    synchronized byte[] encrypt(byte[] plain) {
        if (key == null) {
            key = random(KEY_BYTES);
        }
        byte[] result = Arrays.copyOf(random(NONCE_BYTES), NONCE_BYTES + plain.length + TAG_BYTES);
        try {
            cipher(Cipher.ENCRYPT_MODE, key, result).doFinal(plain, 0, plain.length, result, NONCE_BYTES);
            return result;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has AES-GCM", e);
        }
    }

    /// Empty if the bytes were not encrypted with the key of this directory.
    public synchronized Optional<byte[]> decrypt(byte[] encrypted) {
        if (key == null || encrypted.length < NONCE_BYTES + TAG_BYTES) {
            return Optional.empty();
        }
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, key, encrypted)
                    .doFinal(encrypted, NONCE_BYTES, encrypted.length - NONCE_BYTES));
        } catch (GeneralSecurityException wrongKey) {
            return Optional.empty();
        }
    }

    /// False if this directory has never had a check.
    public boolean hasKey() {
        return key != null;
    }

    /// Completes when encrypted definitions may be stored. Another thread waits for the disk.
    CompletableFuture<Void> saveKey() {
        byte[] current = key;
        return current == null || isSaved || file.isEmpty()
                ? CompletableFuture.allOf()
                : CompletableFuture.runAsync(
                        () -> save(current),
                        Thread.ofPlatform().name("rumor-check-key").daemon()::start);
    }

    private void save(byte[] created) {
        try {
            PrivateFiles.write(file.orElseThrow(), HexFormat.of().formatHex(created) + "\n");
            isSaved = true;
        } catch (IOException e) {
            throw new NodeException(ErrorCode.QUOTA, String.valueOf(e.getMessage()));
        }
    }

    private Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
        if (cipher == null) {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        }
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(8 * TAG_BYTES, nonce, 0, NONCE_BYTES));
        return cipher;
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }
}
