package dev.rumor.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.time.Instant;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class LoggingTest {

    private static final String CONTROL_CHARACTERS = "a\u001b[31m\nERROR forged\u202e\u009b\u2028 'end'";

    private final LoggerContext context = new LoggerContext();

    @Test
    void aTextEventIsOneLineOfPrintableCharacters() {
        assertThat(line(LogLineFormat.TEXT, new IllegalStateException(CONTROL_CHARACTERS)))
                .matches("\\S+ WARN  rumor\\.n1: [^\\p{Cc}\\p{Zl}\\p{Zp}\u202e]+\n")
                .contains(
                        ": a\\u001b[31m\\nERROR forged\\u202e\\u009b\\u2028 'end' | java.lang.IllegalStateException: a")
                .contains(" | at dev.rumor.program.LoggingTest.");
    }

    @Test
    void aTextEventBeginsWithItsLocalTime() {
        LoggingEvent event = new LoggingEvent("", context.getLogger("rumor.n1"), Level.ERROR, "text", null, null);
        event.setInstant(Instant.parse("2026-07-01T10:00:00.120Z"));
        TimeZone zone = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try {
            assertThat(Logging.encoder(LogLineFormat.TEXT, context).encode(event))
                    .asString(UTF_8)
                    .isEqualTo("2026-07-01T12:00:00.120+02:00 ERROR rumor.n1: text\n");
        } finally {
            TimeZone.setDefault(zone);
        }
    }

    @Test
    void aJsonEventIsOneLineOfValidJson() throws IOException {
        String line = line(LogLineFormat.JSON, new IllegalStateException(CONTROL_CHARACTERS));
        assertThat(line).matches("[^\\p{Cc}]+\n");
        assertThat(new ObjectMapper().readTree(line).get("message").asString()).isEqualTo(CONTROL_CHARACTERS);
    }

    @Test
    void aBlockedOutputBlocksNoCallerAndReportsTheDroppedLines() throws InterruptedException {
        CompletableFuture<Void> disk = new CompletableFuture<>();
        LinkedBlockingQueue<String> lines = new LinkedBlockingQueue<>();
        LogOutput output = new LogOutput(Logging.encoder(LogLineFormat.TEXT, context), line -> {
            disk.join();
            lines.add(new String(line, UTF_8));
        });
        output.setContext(context);
        output.start();
        String text = "x".repeat(LogOutput.MAX_QUEUED_BYTES / 2);
        for (int k = 0; k < 5; k++) {
            output.doAppend(new LoggingEvent("", context.getLogger("rumor"), Level.WARN, text + k, null, null));
        }
        disk.complete(null);
        assertThat(lines.take()).endsWith("x0\n");
        assertThat(lines.take()).endsWith("x1\n");
        assertThat(lines.take()).contains("dropped 3 log lines");
        output.stop();
    }

    private String line(LogLineFormat format, Throwable thrown) {
        LoggingEvent event = new LoggingEvent(
                "", context.getLogger("rumor.n1"), Level.WARN, CONTROL_CHARACTERS, thrown, new Object[0]);
        return new String(Logging.encoder(format, context).encode(event), UTF_8);
    }
}
