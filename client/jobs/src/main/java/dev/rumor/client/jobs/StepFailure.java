package dev.rumor.client.jobs;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.files.FileWrites;
import java.io.IOException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ParameterException;

/// A step of a job has failed. The message never quotes a secret.
@NullMarked
final class StepFailure extends Exception {
    private static final long serialVersionUID = 1;

    /// The output of a command, or the error of a template. It can quote secrets.
    final String details;

    /// Whether the program may have taken the files.
    final boolean wasReloaded;

    StepFailure(String reason, String details, boolean wasReloaded) {
        super(reason);
        this.details = details;
        this.wasReloaded = wasReloaded;
    }

    StepFailure(String reason) {
        this(reason, "", false);
    }

    static String describe(Throwable e) {
        if (e instanceof IOException io) {
            return FileWrites.message(io);
        }
        // The message of an unexpected exception could quote a secret.
        return e instanceof RumorException || e instanceof StepFailure || e instanceof ParameterException
                ? String.valueOf(e.getMessage())
                : e.getClass().getName() + " at "
                        + Stream.of(e.getStackTrace()).limit(1).toList();
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
