package dev.rumor.access;

import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.security.KnownClients;
import java.util.List;
import java.util.stream.Collectors;

/// The value of [Details#ADMINS]: the first characters of the key of each admin token. The other members store it, so
/// they know whose evictions a member will accept, also while it is absent.
final class StatedAdmins {

    /// 24 bits suffice, because the value only prevents a false success and grants no right.
    private static final int ID_CHARACTERS = 4;

    /// An admin beyond this limit needs the confirmation of a majority.
    private static final int MAX_ADMINS = (Details.MAX_PAIR_CHARACTERS - Details.ADMINS.length()) / (ID_CHARACTERS + 1);

    /// An empty value would remove the name.
    private static final String NONE = "-";

    private StatedAdmins() {}

    static String of(List<String> keys) {
        return keys.isEmpty()
                ? NONE
                : keys.stream().map(StatedAdmins::id).sorted().limit(MAX_ADMINS).collect(Collectors.joining(","));
    }

    /// The stored entry of an absent member can be from a release that states no admins. The access file of this node
    /// then decides, because scripts rely on the success of such an eviction.
    static boolean includes(Member member, String key, KnownClients own) {
        String stated = member.details().get(Details.ADMINS);
        return stated.isEmpty()
                ? !own.isOnlyHere(key)
                : List.of(stated.split(",")).contains(id(key));
    }

    private static String id(String key) {
        return key.substring(0, ID_CHARACTERS);
    }
}
