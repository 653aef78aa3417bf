package dev.rumor.rollouts;

import dev.rumor.client.text.TerminalText;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.security.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;

/// Stores how far this member has come in each rollout. The file has a checksum and the data in hexadecimal digits.
final class RolloutFile {

    private static final String NAME = "rollouts";
    private static final int CHECKSUM_DIGITS = 8;

    /// The replica cannot decode these bytes, and then leaves the running rollouts.
    private static final byte[] DAMAGED = {-1};

    private final Optional<Path> file;
    private final RateLimitedLog warnings;

    /// @param directory empty if the node keeps nothing on disk. It is then a new member after a restart
    RolloutFile(Optional<Path> directory, Logger log) {
        this.file = directory.map(path -> path.resolve(NAME));
        this.warnings = new RateLimitedLog(log::warn, System::nanoTime);
    }

    byte[] load() {
        if (file.isEmpty() || Files.notExists(file.get())) {
            return new byte[0];
        }
        try {
            String text = Files.readString(file.get()).strip();
            byte[] bytes = HexFormat.of().parseHex(text.substring(Math.min(text.length(), CHECKSUM_DIGITS)));
            if (bytes.length == 0 || !encode(bytes).equals(text)) {
                throw new IOException("checksum mismatch");
            }
            return bytes;
        } catch (IOException | IllegalArgumentException e) {
            warnings.log(file.get() + " is damaged, so this member leaves the running rollouts: "
                    + TerminalText.escape(String.valueOf(e.getMessage())));
            return DAMAGED.clone();
        }
    }

    /// Returns whether the bytes are durable.
    boolean save(byte[] bytes) {
        if (file.isEmpty()) {
            return true;
        }
        try {
            PrivateFiles.write(file.get(), encode(bytes) + "\n");
            return true;
        } catch (IOException e) {
            String risk = invalidate(file.get()) ? "" : "; after a restart, this member can show staged values again";
            warnings.log("cannot save the state of the rollouts: " + e.getMessage() + risk);
            return false;
        }
    }

    /// The old content can lack a withdrawal. Emptying a file also works on a full disk.
    private static boolean invalidate(Path path) {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            channel.truncate(0).force(true);
            return true;
        } catch (IOException e) {
            return Files.notExists(path);
        }
    }

    private static String encode(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return HexFormat.of().toHexDigits((int) checksum.getValue())
                + HexFormat.of().formatHex(bytes);
    }
}
