package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.node.FullStop;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class GrantsAfterFullStopTest extends GrantingNodes {

    @Test
    void theFirstMemberThatReturnsFromAReleaseWithoutGrantsWaitsForNoOther() throws IOException {
        start("n1").ready().join().close();
        FullStop.ofRelease("0.4.0", file("n1"));
        Files.delete(file("n1").resolve("access-statements"));

        Rumor node = start("n1").ready().join();

        eventually(() -> !security(node).awaitsGrants());
        Token granted = grant(admin(node), "web", "get app/");
        assertThat(accepts(node, granted)).isTrue();
    }

    @Test
    void aMemberThatReturnsFromSuchAReleaseAfterANewSecretGetsTheEarlierRevocations() throws IOException {
        Token ofFile = addToken("ci", "set *");
        Rumor upgraded = start("n2");
        join("n1", upgraded).close();
        FullStop.ofRelease("0.4.0", file("n1"));
        Files.delete(file("n1").resolve("access-statements"));
        Token granted = grant(admin(upgraded), "web", "get app/");
        admin(upgraded).revoke("ci");
        write("secret", ClusterSecrets.generate());
        reload(upgraded);

        Rumor late = join("n1", upgraded);

        eventually(() -> accepts(late, granted) && !accepts(late, ofFile));
    }
}
