package dev.rumor.state.rollout;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Refuses a deployment because no user of a key can test it.
@NullMarked
public final class UntestableKeyException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final String key;

    UntestableKeyException(String key, List<String> users) {
        super("no member can test '" + key + "': its users (" + RolloutTally.abridge(users)
                + ") have no gate, are absent or are in maintenance; add a health check, a running job or"
                + " 'watch --exec', or use"
                + " --allow-untested");
        this.key = key;
    }

    public String key() {
        return key;
    }
}
