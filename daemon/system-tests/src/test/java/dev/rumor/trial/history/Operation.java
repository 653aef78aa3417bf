package dev.rumor.trial.history;

import dev.rumor.client.Wait.Quorum;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;

/// An entry of the [History]. A value is represented by its [label][Values]; null means that the key is absent.
sealed interface Operation {

    Instant start();

    /// The line in the history, without the time.
    String text();

    /// An action of the trial, as opposed to a client.
    sealed interface Fault extends Operation {}

    enum Change {
        SET,
        DELETE,
        /// The value expires during the round. The checker accepts its expiry at any time, because a slow machine
        /// can delay every reader.
        SHORT_TTL,
        /// The value does not expire during the trial.
        LONG_TTL
    }

    enum Outcome {
        /// The requested members have stored the write.
        CONFIRMED,
        /// The daemon has stored the write, but the other members have not confirmed it in time.
        STORED,
        /// The daemon has stated that the write has no effect.
        REFUSED,
        /// The write can have an effect, even after the client has stopped waiting.
        UNKNOWN
    }

    /// @param detail the id of the write, or the error
    record Write(
            Instant start,
            Instant end,
            String daemon,
            String key,
            Change change,
            String value,
            Quorum quorum,
            Outcome outcome,
            String detail)
            implements Operation {

        boolean isAcknowledged() {
            return outcome == Outcome.CONFIRMED || outcome == Outcome.STORED;
        }

        boolean removesKey() {
            return change == Change.DELETE || change == Change.SHORT_TTL;
        }

        @Override
        public String text() {
            return "%s %s %s%s, wait %s: %s at %s (%s)"
                    .formatted(
                            daemon,
                            label(change),
                            key,
                            value == null ? "" : " = " + value,
                            label(quorum),
                            label(outcome),
                            History.format(end),
                            detail);
        }
    }

    /// A successful `get` or `list`.
    ///
    /// @param key null for a list of all keys
    /// @param values the keys that the daemon has returned
    record Read(Instant start, Instant end, String daemon, String key, Map<String, String> values)
            implements Operation {

        boolean isList() {
            return key == null;
        }

        @Override
        public String text() {
            String result = isList()
                    ? "list: " + values.size() + " keys"
                    : "get " + key + ": " + values.getOrDefault(key, "absent");
            return daemon + " " + result + " at " + History.format(end);
        }
    }

    /// A watcher has received a change.
    record Watched(Instant start, String watcher, String key, String value, String id) implements Operation {

        @Override
        public String text() {
            return watcher + " receives " + key + (value == null ? " deleted" : " = " + value) + " (" + id + ")";
        }
    }

    /// A watcher has connected, disconnected or received a reset.
    record Moved(Instant start, String watcher, String event) implements Operation {

        @Override
        public String text() {
            return watcher + " " + event;
        }
    }

    record Killed(Instant start, String daemon) implements Fault {

        @Override
        public String text() {
            return "--- kill -9 " + daemon;
        }
    }

    /// The directory of a killed daemon was deleted.
    record Wiped(Instant start, String daemon) implements Fault {

        @Override
        public String text() {
            return "--- wipe " + daemon;
        }
    }

    /// From now on, the wiped daemon may reach other daemons.
    record Reconnected(Instant start, String daemon) implements Fault {

        @Override
        public String text() {
            return "--- end the isolation of " + daemon;
        }
    }

    /// A step of the trial that the checker does not need.
    record Step(Instant start, String description) implements Fault {

        @Override
        public String text() {
            return "--- " + description;
        }
    }

    static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
