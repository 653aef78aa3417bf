package dev.rumor.security;

import static org.awaitility.Awaitility.await;

import dev.rumor.client.AccessClient;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.SigningKey;
import dev.rumor.client.security.StatementSigner;
import dev.rumor.client.security.Token;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.proto.entries.v1.StatementBody;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/// Nodes with data directories, whose access file has the admin `ops`.
abstract class GrantingNodes extends SecuredNodes {

    static final Optional<Instant> NEVER = Optional.empty();

    Token ops;

    @BeforeEach
    void addAdmin() throws IOException {
        ops = addToken("ops", "admin");
    }

    /// @param more pairs of a setting and its value
    Rumor start(String name, String... more) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "name",
                name,
                "listen",
                ReservedPorts.address(),
                "data-dir",
                "" + file(name),
                "secret-file",
                "" + file("secret"),
                "access-file",
                "" + file("access")));
        for (int k = 0; k < more.length; k += 2) {
            settings.put(more[k], more[k + 1]);
        }
        Rumor node = closeLater(Rumor.start(Config.of(settings)));
        node.status();
        return node;
    }

    /// Returns when the node has the statements, and the seed knows it.
    Rumor join(String name, Rumor seed, String... more) throws IOException {
        Rumor node = start(
                name,
                Stream.concat(Stream.of("seeds", "" + seed.address()), Stream.of(more))
                        .toArray(String[]::new));
        eventually(() -> !security(node).awaitsGrants() && isActive(seed, name) && isActive(node, seed.name()));
        return node;
    }

    private static boolean isActive(Rumor node, String member) {
        return node.members().stream()
                .anyMatch(each -> each.name().equals(member) && each.state().equals("active"));
    }

    static void eventually(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).atMost(TIMEOUT).until(condition);
    }

    AccessClient admin(Rumor node) throws IOException {
        return connect(node, ops).access();
    }

    Token grant(AccessClient admin, String name, String rights) throws IOException {
        return Token.read(
                write(name + ".token", admin.grant(name, rights, NEVER).token()));
    }

    StatementSigner signer(Token token) {
        return new StatementSigner(token, token.name(), token.trust().clusterIds("default"));
    }

    /// Keeps the old signature.
    static AccessStatement edited(AccessStatement statement, Consumer<StatementBody.Builder> edit) throws IOException {
        int length = statement.encoded().size() - SigningKey.SIGNATURE_BYTES;
        StatementBody.Builder body = StatementBody.parseFrom(statement.encoded().substring(0, length)).toBuilder();
        edit.accept(body);
        return new AccessStatement(body.build()
                .toByteString()
                .concat(statement.encoded().substring(length))
                .toByteArray());
    }

    static String key(Token token) {
        return Encoding.text(token.key().publicKey());
    }

    static boolean accepts(Rumor node, Token token) {
        return security(node).rightsOfBearer(token.bearer()).isPresent();
    }
}
