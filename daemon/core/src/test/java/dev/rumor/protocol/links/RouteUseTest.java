package dev.rumor.protocol.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.TreeLink;
import org.junit.jupiter.api.Test;

class RouteUseTest {

    private final RouteUse route = new RouteUse(0);

    @Test
    void a_detour_is_announced_but_is_no_new_use() {
        assertThat(route.attached(TreeLink.CHILD, false)).isTrue();
        assertThat(route.attached(TreeLink.CHILD, false)).isFalse();
        assertThat(route.attached(TreeLink.CHILD, true)).isTrue();
        assertThat(route.peerAttached(new Message.Attach(TreeLink.CHILD, false)))
                .isTrue();
        assertThat(route.peerAttached(new Message.Attach(TreeLink.CHILD, true))).isFalse();
    }

    @Test
    void only_the_own_choice_is_asserted() {
        assertThatThrownBy(() -> route.attached(TreeLink.BACKUP, true)).isInstanceOf(AssertionError.class);
        route.peerAttached(new Message.Attach(TreeLink.BACKUP, true));
        assertThat(route.isAttached()).isTrue();
        assertThat(route.isTreeEdge()).isFalse();
    }

    @Test
    void a_link_keeps_its_child_when_the_tree_ends() {
        route.peerAttached(new Message.Attach(TreeLink.CHILD));
        route.treeEnded();
        assertThat(route.peerUsesTree()).isFalse();
        assertThat(route.leadsToChild()).isTrue();
    }

    @Test
    void a_link_is_avoided_after_it_was_late_three_times() {
        assertThat(route.countLateRecords()).isFalse();
        assertThat(route.countLateRecords()).isFalse();
        assertThatThrownBy(route::avoid).isInstanceOf(AssertionError.class);
        assertThat(route.countLateRecords()).isTrue();
        route.avoid();
        assertThat(route.isAvoided()).isTrue();
        route.forgetLateRecords();
        assertThat(route.isAvoided()).isFalse();
        assertThat(route.countLateRecords()).isFalse();
    }
}
