package dev.rumor.protocol.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.TestLinks;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.node.TestHost;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import org.junit.jupiter.api.Test;

class OriginLinksTest {

    private final Logs logs = new Logs(new Context(null), TestHost.settings("node"));
    private final OriginLinks links = new OriginLinks(logs);

    @Test
    void a_forgotten_log_leaves_no_link_behind() {
        Link link = TestLinks.connected(1);
        OriginLog forgotten = logs.getOrCreate(new Origin("a", 1));
        links.heardFrom(forgotten, link);
        logs.forget(forgotten);
        OriginLog next = logs.getOrCreate(forgotten.origin());
        assertThat(links.towards(next)).isNull();
        links.heardFrom(next, link);
        assertThat(links.towards(next)).isSameAs(link);
        assertThat(links.towards(forgotten)).isNull();
    }
}
