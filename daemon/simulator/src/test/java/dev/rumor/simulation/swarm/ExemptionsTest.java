package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.Exemptions;
import dev.rumor.simulation.script.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExemptionsTest {

    private final Exemptions exemptions = new Exemptions();

    @Test
    void eachExemptionStatesItsCase() throws IOException {
        String source = Files.readString(Path.of("src/main/java/dev/rumor/simulation/Exemption.java"));

        for (Exemption each : Exemption.values()) {
            assertThat(source).containsPattern("/// .+\\R +" + each + ",");
        }
    }

    @Test
    void aResultThatIsCorrectOrFailsAnywayDoesNotCount() {
        assertThat(exemptions.accept(() -> exemptions.allow(Exemption.WRONG_CLOCK) || true))
                .isTrue();
        assertThat(exemptions.accept(() -> exemptions.allow(Exemption.WRONG_CLOCK) && false))
                .isFalse();
        assertThat(exemptions.excuse(Exemption.WRONG_CLOCK, false)).isFalse();

        assertThat(exemptions.counts()).isEmpty();
    }

    @Test
    void onlyTheNeededExemptionsCount() {
        exemptions.accept(() -> (exemptions.allow(Exemption.READER_GAP) || exemptions.allow(Exemption.WRONG_CLOCK))
                && exemptions.allow(Exemption.SLOW_SKIP));

        assertThat(exemptions.counts()).hasSize(2).containsEntry(Exemption.SLOW_SKIP, 1L);
    }

    @Test
    void aLostDiskCountsOnlyIfItHadTheLastCopy() {
        String script = "keys\n[faults]\nwait 30s\n%s\nwrite n3 k1=v1\nwait 1s\npower-off n3\nlose-disk n3\nwait 30s";

        assertThat(counts(script.formatted("")))
                .doesNotContainKeys(Exemption.DESTROYED_WRITE, Exemption.DESTROYED_RECORD);
        assertThat(counts(script.formatted("partition one n3,n1,n2\nwait 30s")))
                .containsKeys(Exemption.DESTROYED_WRITE, Exemption.DESTROYED_RECORD);
    }

    private static Map<Exemption, Long> counts(String script) {
        return new ScenarioRun(Script.parse(script), _ -> List.of()).run().exemptions();
    }
}
