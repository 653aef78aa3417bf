package dev.rumor.program;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.TimeZone;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/// Configures the log of the program: standard error, one line per event. There is no configuration file for
/// Logback, because it would also apply to an application that has this program on its class path.
public final class Logging {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    private static final int LEVEL_WIDTH = 5;

    private Logging() {}

    /// @param level the lowest level that is logged; Netty never logs below WARN
    public static void start(LogLineFormat format, Level level) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        LogOutput console = new LogOutput(encoder(format, context), line -> {
            System.err.writeBytes(line);
            System.err.flush();
        });
        console.setContext(context);
        console.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(level);
        root.addAppender(console);
        context.getLogger("io.netty").setLevel(Level.WARN);
        // Micrometer warns about metrics that exist before their registry. They have no values yet at that time.
        context.getLogger("io.micrometer").setLevel(Level.ERROR);
    }

    /// Logs the progress if this node migrates its data directory, even if the general level is higher.
    public static void showMigration(String node) {
        ((Logger) LoggerFactory.getLogger("rumor." + node + ".migration")).setLevel(Level.INFO);
    }

    static Encoder<ILoggingEvent> encoder(LogLineFormat format, LoggerContext context) {
        Lines lines = new Lines(
                switch (format) {
                    case TEXT -> Logging::text;
                    case JSON -> Logging::json;
                });
        lines.setContext(context);
        lines.start();
        return lines;
    }

    /// A pattern of Logback, or a [java.time.ZoneId], would load the rules of all time zones and delay the start.
    private static String text(ILoggingEvent event) {
        String level = event.getLevel().toString();
        ZoneOffset offset = ZoneOffset.ofTotalSeconds(TimeZone.getDefault().getOffset(event.getTimeStamp()) / 1000);
        String line = TIME.format(event.getInstant().atOffset(offset)) + " " + level
                + " ".repeat(LEVEL_WIDTH - level.length() + 1) + event.getLoggerName() + ": "
                + event.getFormattedMessage();
        if (event.getThrowableProxy() == null) {
            return line;
        }
        return line + " | "
                + ThrowableProxyUtil.asString(event.getThrowableProxy()).strip().replaceAll("[\\r\\n]+\\s*", " | ");
    }

    /// Uses the keys that log pipelines expect: `time` (RFC 3339, UTC), `level`, `logger`, `message`, and
    /// `error` for a stack trace.
    private static String json(ILoggingEvent event) {
        JsonObject line = new JsonObject()
                .put("time", Timestamps.format(event.getInstant()))
                .put("level", event.getLevel().toString())
                .put("logger", event.getLoggerName())
                .put("message", event.getFormattedMessage());
        if (event.getThrowableProxy() != null) {
            line.put("error", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        return line.toString();
    }

    /// Writes each event as one line of printable characters, because unauthenticated peers can choose parts of
    /// the text.
    private static final class Lines extends EncoderBase<ILoggingEvent> {
        private final Function<ILoggingEvent, String> format;

        private Lines(Function<ILoggingEvent, String> format) {
            this.format = format;
        }

        @Override
        public byte[] encode(ILoggingEvent event) {
            return (TerminalText.escape(format.apply(event)) + "\n").getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] headerBytes() {
            return null;
        }

        @Override
        public byte[] footerBytes() {
            return null;
        }
    }
}
