package dev.rumor.storage.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/// Collects the log lines of all [TestStore]s until it is closed.
public final class LogLines implements AutoCloseable {
    private final Logger log = (Logger) LoggerFactory.getLogger("rumor.test");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    public LogLines() {
        lines.start();
        log.setLevel(Level.INFO);
        log.addAppender(lines);
    }

    /// All lines in the form `LEVEL message`.
    public List<String> all() {
        return lines.list.stream()
                .map(line -> line.getLevel() + " " + line.getFormattedMessage())
                .toList();
    }

    @Override
    public void close() {
        log.detachAppender(lines);
        log.setLevel(null);
    }
}
