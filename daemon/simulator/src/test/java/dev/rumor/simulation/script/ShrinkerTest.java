package dev.rumor.simulation.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ShrinkerTest {

    private static final Script LONG = Script.parse("""
        hosts 4
        security
        keys
        [faults]
        partition halves n4,n2,n1,n3
        write n4 k1=v1,-k2,k3=v2 all
        wait 1s
        kill n1
        wait 2s
        restore n4 share=0.5
        [outages]
        hub n2
        """);

    @Test
    void removesLinesHostsAndOptionsButKeepsTheSettingsOfTheRest() {
        Predicate<Script> fails = script -> script.has(Verb.PARTITION)
                && script.toString().contains("-k2")
                && script.all(Verb.WAIT)
                                .mapToLong(each -> each.time(0).toSeconds())
                                .sum()
                        == 3;

        assertThat(Shrinker.shrink(LONG, fails, () -> false))
                .hasToString("hosts 2\nkeys\n\n[faults]\npartition halves n2,n1\nwrite n2 -k2\nwait 3s\n");
    }

    @Test
    void replacesAShareWithASnapshot() {
        Predicate<Script> fails = script -> script.toString().matches("(?s).*(-k2.*share|snapshot.*-k2.*restore).*");

        assertThat(Shrinker.shrink(LONG, fails, () -> false).toString())
                .endsWith("[faults]\nsnapshot n2\nwrite n2 -k2\nrestore n2\n");
    }

    @Test
    void makesNoAttemptAfterTheStop() {
        assertThat(Shrinker.shrink(LONG, _ -> true, () -> true)).isEqualTo(LONG);
    }
}
