package dev.rumor.services.catalog;

import dev.rumor.client.Address;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.internal.Contents;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.services.registry.NoticeItems;
import dev.rumor.wire.entries.Registration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// Combines the member list with the tags and checks of the members.
final class CatalogMembers {

    private record Stored(Registration registration, Instant written) {}

    /// For a moment, a name can have a former and a new origin. The greatest one counts.
    private static final Comparator<MemberStatus> PREFERENCE = Comparator.comparing(
                    MemberStatus::reachability, Comparator.reverseOrder())
            .thenComparingLong(each -> each.member().joinedMillis());

    private final String self;
    private final Map<String, String> ownTags;
    private final Map<String, Stored> entries = new HashMap<>();
    private final Set<String> outdated = new TreeSet<>();
    private SortedTree<String, CatalogMember> members = SortedTree.empty();

    /// The number of present members, minus the number of absent ones.
    private int surplus;

    private Map<String, MemberStatus> listed = Map.of();

    /// The notices that are not empty.
    private final Map<String, HealthNotice> notices = new HashMap<>();

    /// The members with another notice since the last [#refresh].
    private final Set<String> announcing = new HashSet<>();

    /// @param ownTags shown even before they are published
    CatalogMembers(String self, Map<String, String> ownTags) {
        this.self = self;
        this.ownTags = ownTags;
    }

    void setList(List<MemberStatus> list) {
        Map<String, MemberStatus> next = new HashMap<>();
        list.forEach(each -> next.merge(each.member().name(), each, BinaryOperator.maxBy(PREFERENCE)));
        listed.forEach((name, before) -> {
            if (name.equals(self)) {
                next.putIfAbsent(self, before); // a node that leaves or rejoins still answers
            } else if (!next.containsKey(name)) {
                notices.remove(name);
                outdated.add(name);
            }
        });
        next.forEach((name, after) -> {
            if (!name.equals(self)) {
                setNotice(name, after.health());
            }
            MemberStatus before = listed.get(name);
            if (before == null || before.member() != after.member() || isAbsent(before) != isAbsent(after)) {
                outdated.add(name);
            }
        });
        listed = next;
    }

    void setNotice(String name, HealthNotice notice) {
        if (!notice(name).equals(notice)) {
            notices.compute(name, (_, _) -> notice.isEmpty() ? null : notice);
            announcing.add(name);
            outdated.add(name);
        }
    }

    HealthNotice notice(String name) {
        return notices.getOrDefault(name, HealthNotice.NONE);
    }

    void setEntry(String name, Optional<Registration> entry, Instant written) {
        entry.ifPresentOrElse(each -> entries.put(name, new Stored(each, written)), () -> entries.remove(name));
        outdated.add(name);
    }

    /// Applies the changes, and returns the names of the members that differ now.
    List<String> refresh() {
        List<String> changed = new ArrayList<>();
        for (String name : outdated) {
            MemberStatus status = listed.get(name);
            CatalogMember after = status == null ? null : describe(status);
            CatalogMember before = members.get(name);
            if (announcing.remove(name) || !Objects.equals(before, after)) {
                members = members.with(name, after);
                surplus += presence(after) - presence(before);
                changed.add(name);
            }
        }
        outdated.clear();
        return changed;
    }

    @Nullable
    CatalogMember get(String name) {
        return members.get(name);
    }

    /// Empty while the member list lacks this node.
    Optional<CatalogView.Members> snapshot() {
        return Optional.ofNullable(members.get(self)).map(own -> new CatalogView.Members(own, members, surplus <= 0));
    }

    private static int presence(@Nullable CatalogMember member) {
        return member == null ? 0 : member.isAbsent() ? -1 : 1;
    }

    private static boolean isAbsent(MemberStatus status) {
        return status.reachability() == Status.Reachability.ABSENT;
    }

    private CatalogMember describe(MemberStatus status) {
        Member member = status.member();
        Stored entry = entries.getOrDefault(
                member.name(), new Stored(Registration.PLAIN_MEMBER, Instant.ofEpochMilli(member.joinedMillis())));
        Address address = address(member);
        return new Contents.OfCatalogMember(
                        member.name(),
                        member.origin().toString(),
                        address.host(),
                        address.port(),
                        member.release(),
                        member.name().equals(self)
                                ? ownTags
                                : entry.registration().memberTags(),
                        isAbsent(status),
                        NoticeItems.apply(
                                notice(member.name()), "", entry.registration().states()),
                        entry.written())
                .result();
    }

    /// The name of a member is usually that of its host.
    private static Address address(Member member) {
        try {
            return Address.parse(member.addresses().stream().findFirst().orElse(""));
        } catch (IllegalArgumentException none) {
            return new Address(member.name(), Address.DEFAULT_PORT);
        }
    }
}
