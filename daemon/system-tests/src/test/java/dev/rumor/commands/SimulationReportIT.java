package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import dev.rumor.acceptance.Browser;
import dev.rumor.client.cli.common.Stdio;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OneAtATime
@Tag("http")
class SimulationReportIT {

    @Test
    void theReportFitsAPhoneScreen(@TempDir Path directory) {
        Browser browser = Browser.required();
        Path report = directory.resolve("report.html");
        Stdio stdio = Stdio.of(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
        int exitCode = SimulateCommand.commandLine(stdio)
                .execute(
                        "--nodes",
                        "20",
                        "--zones",
                        "3",
                        "--duration",
                        "5s",
                        "--partition",
                        "1s..2s",
                        "--report",
                        report.toString());
        assertThat(exitCode).isZero();
        browser.check("report.mjs", report.toUri().toString(), directory);
    }
}
