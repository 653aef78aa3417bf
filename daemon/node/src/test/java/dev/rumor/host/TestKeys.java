package dev.rumor.host;

import dev.rumor.keys.history.HistoryOptions;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.state.entry.Limits;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/// The options of the keys for tests that start a host without a configuration.
public final class TestKeys {

    public static final KeyValues.Options OPTIONS = new KeyValues.Options(
            new Limits(1_000_000, 512 << 20, 1 << 20),
            () -> Limits.UNLIMITED,
            false,
            Duration.ofSeconds(30),
            false,
            false,
            new HistoryOptions(Optional.empty(), 10, 1 << 20, false, LoggerFactory.getLogger("rumor")));

    private TestKeys() {}
}
