package dev.rumor.state.rollout;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Refuses a deployment because no user of a key can test it.
@NullMarked
public final class UntestableKeyException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final String key;

    private final boolean hasOnlyStoppedJobs;

    UntestableKeyException(String key, List<String> users, boolean hasOnlyStoppedJobs) {
        super("no member can test '" + key + "': " + cause(RolloutTally.abridge(users), hasOnlyStoppedJobs)
                + ", or use --allow-untested");
        this.key = key;
        this.hasOnlyStoppedJobs = hasOnlyStoppedJobs;
    }

    private static String cause(String users, boolean areStopped) {
        return areStopped
                ? "its job has stopped on " + users + "; start the job, remove it with 'rumor consumers remove'"
                : "its users (" + users + ") have no gate, are absent or are in maintenance; add a health check, a"
                        + " running job or 'watch --exec'";
    }

    public boolean hasOnlyStoppedJobs() {
        return hasOnlyStoppedJobs;
    }

    public String key() {
        return key;
    }
}
