package dev.rumor.node;

import dev.rumor.client.wire.Library;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/// Checks the versions that an application has chosen for the libraries of its embedded node. A version with which the
/// node cannot start is refused. One that breaks only a feature causes a warning, because the application may not use
/// it. The package `schema` checks its own libraries.
@NullMarked
final class NodeLibraries {

    private NodeLibraries() {}

    /// @throws IllegalStateException if a node with this configuration cannot start with a library
    static void check(NodeConfig config) {
        Library.checkProtobuf();
        List<Library> transport = nettyTransport();
        checkNetty(transport);
        Runnable allOfNetty = () -> checkNetty(
                Stream.concat(transport.stream(), nettyCodecs().stream()).toList());
        // Netty 4.2 can run most codecs of 4.1, but not the reverse.
        if (transport.stream().anyMatch(each -> each.isBefore("4.2"))) {
            allOfNetty.run();
        } else {
            warnIfFails(config, "TLS and health checks can fail", allOfNetty);
        }
        if (config.dataDir().isPresent()) {
            warnIfFails(config, "the check of damaged keys can fail", NodeLibraries::checkSqlite);
        }
        // With a secret, the node signs its own certificate.
        if (config.find(NodeSettings.SECRET_FILE).isPresent()) {
            checkBouncyCastle();
        } else if (config.isSecured()) {
            warnIfFails(config, "TLS can fail", NodeLibraries::checkBouncyCastle);
        }
    }

    private static void warnIfFails(NodeConfig config, String consequence, Runnable check) {
        Library.findProblem(check)
                .ifPresent(problem ->
                        LoggerFactory.getLogger("rumor." + config.name()).warn("{}: {}", consequence, problem));
    }

    private static void checkSqlite() {
        Library.find("org/sqlite/JDBC", "sqlite-jdbc").ifPresent(found -> found.requireAtLeast("3.34"));
    }

    private static List<Library> nettyTransport() {
        return Stream.of(
                        netty("util/NetUtil", "netty-common"),
                        netty("buffer/ByteBuf", "netty-buffer"),
                        netty("channel/Channel", "netty-transport"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static List<Library> nettyCodecs() {
        return Stream.of(
                        netty("handler/ssl/SslHandler", "netty-handler"),
                        netty("handler/codec/http/HttpMethod", "netty-codec-http"),
                        netty("handler/codec/http2/Http2Settings", "netty-codec-http2"),
                        Library.find("io/netty/handler/codec/DecoderException", "netty-codec", "netty-codec-base"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static void checkNetty(List<Library> modules) {
        for (Library each : modules) {
            each.requireAtLeast("4.1.70");
            // Maven chooses the version of each module separately.
            if (each.isBefore("4.2") != modules.getFirst().isBefore("4.2")) {
                throw new IllegalStateException("Rumor needs all modules of Netty from either 4.1 or 4.2, but found "
                        + modules.getFirst() + " and " + each
                        + "; import io.netty:netty-bom in the dependency management of the application");
            }
        }
    }

    private static Optional<Library> netty(String type, String artifact) {
        return Library.find("io/netty/" + type, artifact, "netty-all");
    }

    private static void checkBouncyCastle() {
        // Many applications choose only the version of bcprov, and get the bcpkix of Rumor.
        String oldest = Library.find("org/bouncycastle/cert/X509CertificateHolder", "bcpkix-jdk18on")
                .filter(found -> !found.isBefore("1.77"))
                .map(found -> "1.77")
                .orElse("1.70");
        Library.find("org/bouncycastle/util/Arrays", "bcprov-jdk18on", "bcprov-jdk15to18", "bcprov-jdk15on")
                .ifPresent(found -> found.requireAtLeast(oldest, ", with the same version for bcpkix"));
    }
}
