package dev.rumor.client.consumers;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The files from which one `rumor apply` has read its jobs, see [RumorClient#retainJobs].
///
/// @param path the absolute path of a job file, or of a directory of them
@NullMarked
public record JobFiles(String path, List<Definition> definitions) {

    public static final int MAX_DEFINITIONS = 4_096;

    /// @param directory empty if the file is invalid or defines a handler
    public record Definition(String file, Optional<String> directory, boolean isHandler) {

        private boolean isInvalid() {
            return directory.isEmpty() && !isHandler;
        }
    }

    /// Whether a durable job came from these files, and none of them defines it any more.
    public boolean lacksJob(String file, String directory) {
        return lacks(file, each -> each.directory().equals(Optional.of(directory)));
    }

    /// Like [#lacksJob], for a consumer of broadcasts.
    public boolean lacksHandler(String file) {
        return lacks(file, Definition::isHandler);
    }

    /// For a temporary job or handler of this process.
    public boolean defines(String file, boolean isHandler) {
        String name = file.substring(file.lastIndexOf('/') + 1);
        return definitions.stream()
                .anyMatch(each ->
                        each.file().endsWith("/" + name) && (each.isInvalid() || each.isHandler() == isHandler));
    }

    private boolean lacks(String file, Predicate<Definition> isSame) {
        String parent = file.substring(0, Math.max(0, file.lastIndexOf('/')));
        return !file.isEmpty()
                && (file.equals(path) || parent.equals(path))
                && definitions.stream()
                        .noneMatch(each -> each.file().equals(file) && (each.isInvalid() || isSame.test(each)));
    }
}
