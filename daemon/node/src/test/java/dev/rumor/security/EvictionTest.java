package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Member;
import dev.rumor.client.security.Token;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.protocol.cluster.Details;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// An eviction succeeds only if all members will accept it.
class EvictionTest extends GrantingNodes {

    private static List<String> names(Rumor node) {
        return node.members().stream().map(Member::name).toList();
    }

    /// Adds the member `lost`, and stops it.
    private void loseMember(Rumor... others) throws IOException {
        Rumor lost = join("lost", others[0]);
        eventually(() -> Stream.of(others)
                .allMatch(each -> each.status().connected() == others.length
                        && each.members().size() == others.length + 1));
        lost.close();
    }

    private boolean evictWithLocalToken(Rumor node) throws IOException {
        return connect(node, security(node).localToken()).evict("lost", true);
    }

    @Test
    void theLocalTokenSucceedsWhenAMajorityHasUsedIt() throws IOException {
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1);
        Rumor n3 = join("n3", n1);
        loseMember(n1, n2, n3);

        assertThat(evictWithLocalToken(n1)).isFalse();
        assertThat(names(n3)).contains("lost");
        assertThat(evictWithLocalToken(n2)).isTrue();
        eventually(() -> !names(n3).contains("lost"));
    }

    @Test
    void theLocalTokenSucceedsOnTheOnlyOtherMember() throws IOException {
        Rumor n1 = start("n1");
        loseMember(n1);
        assertThat(evictWithLocalToken(n1)).isTrue();
    }

    @Test
    void anAdminTokenThatTheOthersLackIsNoSuccess() throws IOException {
        String shared = "" + Files.copy(file("access"), file("shared"));
        Token onlyHere = addToken("root", "admin");
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1, "access-file", shared);
        loseMember(n1, n2);

        assertThat(connect(n1, onlyHere).evict("lost", true)).isFalse();
        assertThat(names(n2)).contains("lost");
    }

    @Test
    void anAdminTokenOfOnlySomeHostsDoesNotCountForAbsentMembers() throws IOException {
        String shared = "" + Files.copy(file("access"), file("shared"));
        Token onlyHere = addToken("root", "admin");
        Files.writeString(file("access"), Files.readString(file("access")).stripTrailing() + " # only here\n");

        assertThat(connect(loseMemberWithoutStatedAdmins(shared), onlyHere).evict("lost", true))
                .isFalse();
    }

    @Test
    void anAbsentMemberThatStatesNoAdminsCountsForATokenOfAllHosts() throws IOException {
        assertThat(connect(loseMemberWithoutStatedAdmins("" + file("access")), ops)
                        .evict("lost", true))
                .isTrue();
    }

    /// Starts n2 with this access file, loses a member, and stops n2. Its entry states no admins, as that of an old
    /// release.
    private Rumor loseMemberWithoutStatedAdmins(String accessFile) throws IOException {
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1, "access-file", accessFile);
        loseMember(n1, n2);
        AssembledNode.of(n2).setDetail(Details.ADMINS, "");
        await().until(() -> AssembledNode.of(n1).tcp().state().join().status().members().stream()
                .anyMatch(each -> each.member().name().equals("n2")
                        && !each.member().details().has(Details.ADMINS)));
        AssembledNode.of(n2).tcp().close().join();
        await().until(() -> n1.status().health().absentFor().containsKey("n2"));
        return n1;
    }

    /// Starts n2 and n3 with the access file `theirs`, loses a member, and stops both.
    private Rumor loseMajority() throws IOException {
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1, "access-file", "" + file("theirs"));
        Rumor n3 = join("n3", n1, "access-file", "" + file("theirs"));
        loseMember(n1, n2, n3);
        AssembledNode.of(n2).tcp().close().join();
        AssembledNode.of(n3).tcp().close().join();
        eventually(() -> n1.status().connected() == 0);
        return n1;
    }

    @Test
    void anAdminTokenThatAnAbsentMajorityLacksIsNoSuccess() throws IOException {
        Files.copy(file("access"), file("theirs"));
        Token root = addToken("root", "admin");
        assertThat(connect(loseMajority(), root).evict("lost", true)).isFalse();
    }

    @Test
    void anAdminTokenOfAnAbsentMajoritySucceedsAfterARestart() throws IOException {
        Files.copy(file("access"), file("theirs"));
        AssembledNode.of(loseMajority()).tcp().close().join();
        Rumor n1 = start("n1");

        assertThat(connect(n1, ops).evict("lost", true)).isTrue();

        Rumor n2 = join("n2", n1, "access-file", "" + file("theirs"));
        eventually(() -> !names(n2).contains("lost"));
    }

    @Test
    void anAbsentMemberCountsWithTheAdminsOfItsLastAccessFile() throws IOException {
        Rumor n1 = start("n1");
        Rumor n2 = join("n2", n1);
        loseMember(n1, n2);
        Token root = addToken("root", "admin");
        reload(n1);
        reload(n2);
        AssembledNode.of(n2).tcp().close().join();
        eventually(() -> n1.status().connected() == 0);

        assertThat(connect(n1, root).evict("lost", true)).isTrue();
    }
}
