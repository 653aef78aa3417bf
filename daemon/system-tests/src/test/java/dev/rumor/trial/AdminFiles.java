package dev.rumor.trial;

import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The secret of a cluster, an access file with one admin, and the token of this admin.
@NullMarked
public record AdminFiles(Path secret, Path access, Path token) {

    public static AdminFiles create(Path directory) throws IOException {
        Path secret = write(directory.resolve("secret"), ClusterSecrets.generate());
        Token admin = Token.generate(
                "ops", Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
        return new AdminFiles(
                secret,
                write(directory.resolve("access"), "ops admin\nops token " + admin.id() + "\n"),
                write(directory.resolve("ops.token"), admin.encode()));
    }

    public Map<String, String> settings() {
        return Map.of("secret-file", secret.toString(), "access-file", access.toString());
    }

    private static Path write(Path file, String text) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(file, text), PosixFilePermissions.fromString("rw-------"));
    }
}
