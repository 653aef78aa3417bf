package dev.rumor.client.cli.files;

import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps a private copy of the last edit that another program has made to each file.
@NullMarked
record EditedFiles(FileJournal journal, Consumer<String> log) {

    /// Call this before the file is overwritten or deleted. A failure is only logged, because a full disk must not
    /// prevent an undo.
    ///
    /// @param content of the file, or null if it does not exist
    /// @param next the content that replaces it, or null
    void keep(String path, byte @Nullable [] content, byte @Nullable [] next) {
        if (content == null || Arrays.equals(content, next) || isKnown(path, content)) {
            return;
        }
        Path copy = journal.own.resolve("edited").resolve(name(path));
        String edit = "another program has edited " + journal.directory.resolve(path);
        try {
            // An undo finds the edit again that the change has already reported.
            if (!journal.isChanging || Files.notExists(copy) || !Arrays.equals(Files.readAllBytes(copy), content)) {
                Files.createDirectories(copy.getParent());
                FileWrites.replacePrivately(copy, content);
                log.accept(edit + "; saved a copy as " + copy);
            }
        } catch (IOException e) {
            log.accept(edit + ", and its version is lost: " + FileWrites.message(e));
        }
    }

    private boolean isKnown(String path, byte[] content) {
        byte[] replaced = journal.replaced.getOrDefault(path, Optional.empty()).orElse(null);
        return Arrays.equals(content, journal.good.get(path))
                || Arrays.equals(content, replaced)
                || Sha256.hex(content).equals(journal.planned.get(path))
                || journal.isChanging && !journal.hasPlannedAll;
    }

    private static String name(String path) {
        String name = URLEncoder.encode(path, StandardCharsets.UTF_8);
        return name.length() <= FilePaths.MAX_NAME_BYTES ? name : Sha256.hex(path.getBytes(StandardCharsets.UTF_8));
    }
}
