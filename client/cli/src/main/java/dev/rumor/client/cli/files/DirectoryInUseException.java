package dev.rumor.client.cli.files;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// A running job or watcher has locked the directory.
@NullMarked
public final class DirectoryInUseException extends IOException {
    private static final long serialVersionUID = 1;

    DirectoryInUseException(String message) {
        super(message);
    }
}
