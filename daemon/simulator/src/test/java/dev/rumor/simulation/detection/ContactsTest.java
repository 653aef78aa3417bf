package dev.rumor.simulation.detection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ContactsTest {

    private static final long SECOND = 1_000_000_000;

    private final Contacts contacts = new Contacts(3, Duration.ofSeconds(25));

    private int[] partnersOfFirstHostAt(int seconds) {
        return contacts.findPartners(seconds * SECOND)[0].stream().toArray();
    }

    @Test
    void aChainCountsUntilItsOldestContactLeavesTheWindow() {
        contacts.received(2, 1, 0, true, 0);
        contacts.received(1, 0, 0, true, 20 * SECOND);

        assertThat(partnersOfFirstHostAt(25)).containsExactly(0, 1, 2);
        assertThat(partnersOfFirstHostAt(26)).containsExactly(0, 1);
    }

    @Test
    void messagesInOneDirectionCountOnlyWithAWayBack() {
        contacts.received(1, 0, 0, false, 0);
        contacts.received(2, 1, 0, false, 0);
        assertThat(partnersOfFirstHostAt(1)).containsExactly(0);

        contacts.received(0, 2, 0, false, SECOND);
        assertThat(partnersOfFirstHostAt(1)).containsExactly(0, 1, 2);
    }

    @Test
    void aLateMessageExtendsTheWindowByItsDelay() {
        contacts.received(2, 1, 0, true, 0);
        contacts.received(1, 0, 10 * SECOND, true, 20 * SECOND);

        assertThat(partnersOfFirstHostAt(35)).containsExactly(0, 1, 2);
        assertThat(partnersOfFirstHostAt(36)).containsExactly(0, 1);
    }

    @Test
    void aMessageAtAPausedHostCountsWhenTheHostResumes() {
        contacts.arrivedDuringPause(1, 0, 0, 0);
        assertThat(partnersOfFirstHostAt(1)).containsExactly(0);

        contacts.resumed(0, 40 * SECOND, 40 * SECOND);
        assertThat(partnersOfFirstHostAt(41)).containsExactly(0, 1);
    }
}
