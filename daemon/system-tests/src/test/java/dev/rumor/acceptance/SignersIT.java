package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The daemon knows the signers of a job, and uses them for an undo and for `doctor`.
@NullMarked
@Tag("jobs")
class SignersIT {

    @Test
    void anUndoSucceedsOnlyIfTheJobAcceptsItsValues(@TempDir Path home) throws IOException {
        try (SignedHost signed = new SignedHost(home)) {
            signed.prepare();
            signed.trust("ci.key", "ops.key");
            signed.startJob();
            signed.awaitJob();

            signed.host.rumor("rollout", "undo", signed.deploy("bad", "ops.key"), "--wait=handled");
            assertThat(signed.host.read("live/timeout")).isEqualTo("30s");

            theRefusalNamesACommandThatWorks(signed);
            aJobThatRefusesBothStatesDoesNotPreventTheUndo(signed);
            theFindingEndsWithoutTheRevokedSigner(signed);
        }
    }

    private void theRefusalNamesACommandThatWorks(SignedHost signed) throws IOException {
        JobHost host = signed.host;
        String bad = signed.deploy("bad", "ops.key");
        signed.trust("ops.key", "ci.token");
        signed.reload();
        // The finding also shows that the daemon knows the new signers.
        host.rumor("access", "revoke", "ci");
        host.awaitFinding("the job web trusts the signer 'ci', whose token was revoked");

        String refusal = host.run("rollout", "undo", bad).expect(6);
        assertThat(refusal).contains("was not undone", "the job web on n1", "a signer that the job does not list");
        assertThat(host.rumor("get", "web/base/timeout")).isEqualTo("bad");

        host.write("config/base/timeout", "30s");
        String command = refusal.split("run 'rumor ")[1].split("'")[0] + " --soak=1s --wait=handled";
        host.rumor(command.replace("DIR", host.path("config"))
                .replace("FILE", host.path("ops.key"))
                .split(" "));
        assertThat(host.read("live/timeout")).isEqualTo("30s");
    }

    private void aJobThatRefusesBothStatesDoesNotPreventTheUndo(SignedHost signed) throws IOException {
        JobHost host = signed.host;
        host.write("config/base/other", "1");
        signed.deploy("30s", "ops.key");
        String bad = signed.deploy("bad", "ops.key");
        host.rumor("set", "web/base/other", "unsigned");

        JobHost.Result undo = host.run("rollout", "undo", bad);
        assertThat(undo.code()).isNotZero();
        assertThat(undo.text()).contains("have their previous values again, but", "web/base/other differs");
        host.rumor("revert", "web/base/other");
        signed.awaitTimeout("30s");
    }

    private void theFindingEndsWithoutTheRevokedSigner(SignedHost signed) throws IOException {
        signed.trust("ops.key");
        signed.reload();
        signed.host.awaitNoFinding();
    }
}
