package dev.rumor.trial.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// A short form of `daemon/system-tests/trial fleet`, with the rows whose answers need no fast machine. The logs of the
/// hosts are in `target/fleet-logs`.
@OneAtATime
@Tag("trials")
class FleetIT {

    @Test
    void deadHostsDisappearHealthyOnesStayAndRevocationsHold() {
        run("power-loss", "hub", "missed-revocation", "new-member", "revocation", "seed-returns", "rack-power-loss");
    }

    @Test
    void aSickHostReportsItsFailuresAndHarmsNoOtherHost() {
        ExternalTool.required("gcc");
        run("full-disk", "hanging-disk", "read-only-disk", "wrong-clock", "reboot");
    }

    private static void run(String... rows) {
        List.of("unshare", "nsenter", "ip", "nft").forEach(ExternalTool::required);
        StringWriter output = new StringWriter();

        int exitCode = new CommandLine(new FleetTrial())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(
                        "--rows=" + String.join(",", rows),
                        "--members=20",
                        "--secret=with",
                        "--seconds=15",
                        "--kills=1",
                        "--no-consul",
                        "--ignore-speed",
                        "--logs=" + Checkout.ROOT.resolve("daemon/target/fleet-logs"));

        assertThat(exitCode).withFailMessage(output::toString).isZero();
        assertThat(output.toString()).contains(rows);
    }
}
