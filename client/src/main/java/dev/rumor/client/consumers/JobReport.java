package dev.rumor.client.consumers;

import dev.rumor.client.KeyScope;
import dev.rumor.client.Labelled;
import dev.rumor.client.RecordId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The settings and the last result of a job, see [WatchReporter#describeJob].
///
/// @param isWatch whether it is a watch with a name, which is a temporary job without files
/// @param file the absolute path of the job file; empty for a watch
/// @param directory identifies the job, together with its name
@NullMarked
public record JobReport(
        boolean isWatch,
        String file,
        String directory,
        List<String> prefixes,
        List<String> signers,
        Result result,
        Optional<Pacing> pacing,
        Activity activity,
        Flags flags) {

    /// The keys of a watch of flags, with their prefix.
    ///
    /// @param declared empty if the job uses all keys
    /// @param refused the keys that have caused the failure of the result; empty if it concerns all keys
    public record Flags(List<String> declared, List<String> refused) {
        public static final Flags NONE = new Flags(List.of(), List.of());

        /// The keys that a deployment can test with this watch.
        public KeyScope scope(String prefix) {
            Set<String> names =
                    declared.stream().map(key -> key.substring(prefix.length())).collect(Collectors.toSet());
            return declared.isEmpty()
                    ? KeyScope.all(List.of(prefix))
                    : new KeyScope(List.of(prefix), names, List.of(), List.of(), Set.of(), Set.of());
        }
    }

    /// The limit for the prefixes, for the signers, and for the flags.
    public static final int MAX_ITEMS = 256;

    /// @param cursor of the attempted keys; empty before the first attempt, and if the job cannot run
    /// @param failure empty if the job has applied these keys
    /// @param isBehind whether the job has received newer keys
    /// @param omitsInstances whether the job has a problem that does not concern its keys
    public record Result(
            String cursor, String failure, Optional<Write> installed, boolean isBehind, boolean omitsInstances) {

        public static final Result NONE = of("", "");

        public static Result of(String cursor, String failure) {
            return new Result(cursor, failure, Optional.empty(), false, false);
        }
    }

    /// The newest write of the keys from which the installed files were made.
    public record Write(String key, RecordId id, Instant time, boolean isStaged) {}

    /// What the job does to its program now.
    ///
    /// @param text for people; can be empty
    public record Activity(Kind kind, String text) {
        public static final Activity IDLE = new Activity(Kind.IDLE, "");

        public enum Kind implements Labelled {
            IDLE,
            /// A job without turns runs `reload` or `confirm`.
            RELOADING,
            /// The job waits for its turn.
            WAITING,
            /// The job uses its turn, or needs none.
            RESTARTING
        }

        /// Whether the health checks of the program may fail.
        public boolean interruptsProgram() {
            return kind == Kind.RELOADING || kind == Kind.RESTARTING;
        }
    }

    public static JobReport ofWatch(String prefix, Result result, Flags flags) {
        return new JobReport(true, "", "", List.of(prefix), List.of(), result, Optional.empty(), Activity.IDLE, flags);
    }

    public JobReport with(Result newest) {
        return with(newest, activity);
    }

    public JobReport with(Result newest, Activity current) {
        return new JobReport(isWatch, file, directory, prefixes, signers, newest, pacing, current, flags);
    }
}
