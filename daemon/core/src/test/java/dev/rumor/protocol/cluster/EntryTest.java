package dev.rumor.protocol.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// All members merge the same entries in different orders, and must get the same result.
class EntryTest {

    private static final Origin ORIGIN = new Origin("a", 1);

    private final SplittableRandom random = new SplittableRandom(1);

    private Entry member() {
        return new Member(
                ORIGIN,
                1 + random.nextInt(3),
                random.nextBoolean(),
                random.nextInt(2),
                random.nextBoolean(),
                List.of("a:" + random.nextInt(2)),
                "1." + random.nextInt(2));
    }

    private Entry absence() {
        return new Absence(ORIGIN, 1 + random.nextInt(4));
    }

    private Entry removal() {
        Removal.Reason[] reasons = Removal.Reason.values();
        return new Removal(ORIGIN, reasons[random.nextInt(reasons.length)], random.nextInt(3), random.nextInt(3));
    }

    private static void assertSame(Entry one, Entry other) {
        assertThat(one).isEqualTo(other);
        assertThat(one.contentHash()).isEqualTo(other.contentHash());
    }

    @Test
    void theHashOfAMemberIsTheOneThatOlderReleasesCompute() {
        for (List<String> addresses : List.of(List.<String>of(), List.of("a:1"), List.of("a:1", "b:2", "c:3"))) {
            Member member = new Member(ORIGIN, 7, true, 1_800_000_000_000L, false, addresses, "0.5.0");
            int rest = Objects.hash(true, 1_800_000_000_000L, false, addresses, "0.5.0");

            assertThat(member.contentHash()).isEqualTo(Hash.combine(Hash.combine(Hash.of(ORIGIN), 7), rest));
        }
    }

    @Test
    void the_order_of_merges_does_not_matter() {
        for (Supplier<Entry> entry : List.<Supplier<Entry>>of(this::member, this::absence, this::removal)) {
            for (int k = 0; k < 5_000; k++) {
                Entry a = entry.get();
                Entry b = entry.get();
                Entry c = entry.get();
                assertSame(a.merge(b), b.merge(a));
                assertSame(a.merge(b).merge(c), a.merge(b.merge(c)));
                assertSame(a.merge(a), a);
                assertSame(a.merge(b).merge(b), a.merge(b));
                assertThat(a.merge(b).key()).isEqualTo(a.key());
            }
        }
    }

    @Test
    void a_merge_without_news_returns_the_same_object() {
        for (Supplier<Entry> entry : List.<Supplier<Entry>>of(this::member, this::absence, this::removal)) {
            for (int k = 0; k < 1_000; k++) {
                Entry older = entry.get();
                Entry merged = entry.get().merge(older);
                assertThat(merged.merge(older)).isSameAs(merged);
            }
        }
    }

    @Test
    void different_entries_have_different_hashes() {
        for (Supplier<Entry> entry : List.<Supplier<Entry>>of(this::member, this::absence, this::removal)) {
            for (int k = 0; k < 1_000; k++) {
                Entry a = entry.get();
                Entry b = entry.get();
                assertThat(a.contentHash() == b.contentHash()).isEqualTo(a.equals(b));
            }
        }
        assertThat(new Absence(ORIGIN, 1).contentHash())
                .isNotEqualTo(new Branch(ORIGIN, new Position(1, 1)).contentHash());
    }

    @Test
    void a_removal_keeps_the_strongest_reason_and_the_earliest_time() {
        Entry absent = new Removal(ORIGIN, Removal.Reason.ABSENT, 5, 0);
        Entry left = new Removal(ORIGIN, Removal.Reason.LEFT, 9, 7);
        assertThat(absent.merge(left)).isEqualTo(new Removal(ORIGIN, Removal.Reason.LEFT, 5, 7));
    }

    @Test
    void a_version_outside_its_limits_is_invalid() {
        for (long version : new long[] {Long.MIN_VALUE, 0, Member.MAX_VERSION + 1, Long.MAX_VALUE}) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new Member(ORIGIN, version, true, 0, false, List.of(), ""));
        }
    }

    @Test
    void all_members_move_a_branch_to_the_same_new_origin() {
        Branch branch = new Branch(ORIGIN, new Position(5, 99));
        assertThat(branch.target()).isEqualTo(new Branch(ORIGIN, new Position(5, 99)).target());
        assertThat(branch.target().name()).isEqualTo("a");
        assertThat(branch.target()).isNotEqualTo(ORIGIN);
        assertThat(branch.target()).isNotEqualTo(new Branch(ORIGIN, new Position(5, 98)).target());
    }
}
