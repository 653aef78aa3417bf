package dev.rumor.client.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.watch.RevertRepair.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChangeResultTest {

    @ParameterizedTest
    @EnumSource
    void anotherHostReadsThePublishedResult(Outcome revert) {
        ChangeResult failed = ChangeResult.failed("the command exited with 1", revert);
        ChangeResult halted = ChangeResult.halted("the change has failed on a", revert);

        assertThat(ChangeResult.parse(failed.text())).contains(failed);
        assertThat(ChangeResult.parse(halted.text())).contains(halted);
    }

    /// Watchers of other releases write and read these values.
    @Test
    void thePublishedFormIsFixed() {
        assertThat(ChangeResult.parse("ok")).contains(ChangeResult.OK);
        assertThat(ChangeResult.parse("failed: exit code 1; the previous files work, so they stay"))
                .contains(ChangeResult.failed("exit code 1", Outcome.REFUSED));
        assertThat(ChangeResult.parse("something else")).isEmpty();
    }
}
