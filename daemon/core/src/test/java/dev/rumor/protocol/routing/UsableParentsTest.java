package dev.rumor.protocol.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.node.TestHost;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class UsableParentsTest {

    private final SplittableRandom random = new SplittableRandom(1);

    /// Some members have joined at the same time, and some have no address.
    private Entry member(int number) {
        List<String> addresses = random.nextInt(5) == 0 ? List.of() : List.of("host:1");
        return new Member(new Origin("n" + number, 1), 1, true, random.nextInt(20), false, addresses, "1.0");
    }

    @Test
    void eachUpdateGivesTheSameListAsAFilterOfAllOlderMembers() {
        Membership membership = new Membership(new Context(null), TestHost.settings("self"));
        membership.load(IntStream.range(0, 40).mapToObj(this::member).toList());
        List<Member> older = membership.ranked().subList(0, 30);
        UsableParents parents = new UsableParents(membership, older);

        for (int round = 0; round < 200; round++) {
            Set<Origin> missing = new LinkedHashSet<>();
            // These can also be younger members and strangers.
            random.ints(random.nextInt(60), 0, 45).forEach(number -> missing.add(new Origin("n" + number, 1)));

            assertThat(parents.without(missing))
                    .isEqualTo(older.stream()
                            .filter(each -> !missing.contains(each.origin())
                                    && !each.addresses().isEmpty())
                            .toList());
        }
    }
}
