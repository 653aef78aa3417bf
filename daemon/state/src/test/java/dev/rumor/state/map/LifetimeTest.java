package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rumor.state.TestNode;
import dev.rumor.state.TestNode.Logged;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.WriteVersion;
import org.junit.jupiter.api.Test;

class LifetimeTest {

    private final TestNode a = new TestNode("a");
    private final TestNode b = new TestNode("b");

    private static Draft put(String key, Lifetime lifetime) {
        return Draft.put(key, new byte[] {'x'}).with(lifetime);
    }

    // --- expiry

    @Test
    void a_value_expires_at_its_time() {
        a.write(put("k", Lifetime.until(5_000)), put("l", Lifetime.until(6_000)));
        a.takeChanges();
        assertThat(a.map.nextExpiry()).isEqualTo(5_000);
        assertThat(a.map.expire(ExpiryTime.confirmed(4_999))).isEmpty();
        a.events.addAll(a.map.expire(ExpiryTime.confirmed(5_000)));
        assertThat(a.takeChanges()).containsExactly("k: x -> null");
        assertThat(a.values()).containsExactly("l=x");
        assertThat(a.map.nextExpiry()).isEqualTo(6_000);
        a.map.expire(ExpiryTime.confirmed(6_000));
        assertThat(a.map.nextExpiry()).isEqualTo(Lifetime.NEVER);
    }

    @Test
    void an_older_value_does_not_return_after_expiry() {
        Logged older = b.put("k", "old");
        a.now += 1;
        a.write(put("k", Lifetime.until(5_000)));
        a.map.expire(ExpiryTime.confirmed(5_000));
        a.receive(older);
        assertThat(a.get("k")).isNull();
    }

    @Test
    void an_expired_value_is_not_visible_when_it_arrives_late() {
        Logged write = a.write(put("k", Lifetime.until(5_000)));
        b.map.expire(ExpiryTime.confirmed(5_000));
        b.receive(write);
        assertThat(b.events).isEmpty();
        assertThat(b.get("k")).isNull();
    }

    @Test
    void a_new_write_replaces_the_lifetime() {
        a.write(put("k", Lifetime.until(5_000)));
        a.put("k", "permanent");
        assertThat(a.map.nextExpiry()).isEqualTo(Lifetime.NEVER);
        a.map.expire(ExpiryTime.confirmed(5_000));
        assertThat(a.get("k")).isEqualTo("permanent");
    }

    @Test
    void replacing_an_expired_value_is_not_a_conflict() {
        a.write(put("k", Lifetime.until(5_000)));
        a.map.expire(ExpiryTime.confirmed(5_000));
        a.receive(b.put("k", "new"));
        assertThat(a.conflicts()).isEmpty();
    }

    // --- values that exist while their writer is up

    @Test
    void a_value_is_hidden_while_its_writer_is_unreachable() {
        b.receive(a.write(put("k", Lifetime.WHILE_UP)), a.put("l", "x"));
        b.takeChanges();
        b.events.addAll(b.map.setPresence(a.origin, WriterState.UNREACHABLE));
        assertThat(b.values()).containsExactly("l=x");
        b.events.addAll(b.map.setPresence(a.origin, WriterState.UNREACHABLE));
        b.events.addAll(b.map.setPresence(a.origin, WriterState.REACHABLE));
        assertThat(b.values()).containsExactly("k=x", "l=x");
        assertThat(b.takeChanges()).containsExactly("k: x -> null", "k: null -> x");
    }

    @Test
    void a_value_is_deleted_when_its_writer_is_removed() {
        b.receive(a.write(put("k", Lifetime.WHILE_UP)));
        WriteVersion version = b.map.find("k").version();
        b.map.setPresence(a.origin, WriterState.REMOVED);
        assertThat(b.get("k")).isNull();
        assertThat(b.map.find("k").version()).isEqualTo(version);
        assertThat(b.map.find("k").value()).isNull();
    }

    @Test
    void a_value_of_a_removed_writer_is_not_visible_when_it_arrives_late() {
        b.map.setPresence(a.origin, WriterState.REMOVED);
        b.receive(a.write(put("k", Lifetime.WHILE_UP)));
        assertThat(b.get("k")).isNull();
    }

    @Test
    void another_writer_takes_over_the_key() {
        b.receive(a.write(put("k", Lifetime.WHILE_UP)));
        b.write(put("k", Lifetime.WHILE_UP));
        b.map.setPresence(a.origin, WriterState.REMOVED);
        assertThat(b.get("k")).isEqualTo("x");
    }

    // --- cursors

    @Test
    void a_reader_that_continues_gets_all_keys_with_a_lifetime() {
        a.write(put("expired", Lifetime.until(5_000)), put("valid", Lifetime.until(6_000)));
        a.put("permanent", "x");
        a.map.expire(ExpiryTime.confirmed(5_000));
        assertThat(a.map.snapshot().changesSince(a.map.versionVector(), ""))
                .extracting(KeyEntry::key, KeyEntry::isVisible)
                .containsExactly(tuple("expired", false), tuple("valid", true));
    }
}
