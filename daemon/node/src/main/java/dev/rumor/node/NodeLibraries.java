package dev.rumor.node;

import dev.rumor.client.wire.Library;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Checks the versions that an application has chosen for the libraries of its embedded node. A node would otherwise
/// join its cluster, and fail only at its first health check or its first value with a schema.
@NullMarked
final class NodeLibraries {

    private NodeLibraries() {}

    /// @throws IllegalStateException if a node with this configuration cannot work with a library
    static void check(Config config) {
        Library.checkProtobuf();
        checkNetty();
        checkValidation();
        if (config.dataDir().isPresent()) {
            // Older versions cannot check a single table for damage.
            Library.find("org/sqlite/JDBC", "sqlite-jdbc").ifPresent(found -> found.requireAtLeast("3.34"));
        }
        if (config.isSecured()) {
            checkBouncyCastle();
        }
    }

    private static void checkNetty() {
        List<Library> modules = Stream.of(
                        netty("util/NetUtil", "netty-common"),
                        netty("buffer/ByteBuf", "netty-buffer"),
                        netty("channel/Channel", "netty-transport"),
                        netty("handler/ssl/SslHandler", "netty-handler"),
                        netty("handler/codec/http/HttpMethod", "netty-codec-http"),
                        netty("handler/codec/http2/Http2Settings", "netty-codec-http2"),
                        Library.find("io/netty/handler/codec/DecoderException", "netty-codec", "netty-codec-base"))
                .flatMap(Optional::stream)
                .toList();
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

    /// Each node needs these libraries, because another member can add a schema at any time.
    private static void checkValidation() {
        Library.find("com/networknt/schema/SpecificationVersion", "json-schema-validator")
                .or(() -> Library.find("com/networknt/schema/JsonSchema", "json-schema-validator"))
                .ifPresent(found -> found.requireAtLeast("3.0.9"));
        Library.find("com/google/re2j/Pattern", "re2j").ifPresent(found -> found.requireAtLeast("1.8"));
        Library.find("org/snakeyaml/engine/v2/api/Load", "snakeyaml-engine")
                .ifPresent(found -> found.requireAtLeast("2.5"));
        // Jackson 2 and 3 have different packages, but share their annotations.
        String annotations = Library.find("tools/jackson/databind/JsonNode", "jackson-databind")
                .filter(found -> !found.isBefore("3.1"))
                .map(found -> "2.21")
                .orElse("2.20");
        Library.find("com/fasterxml/jackson/annotation/JsonValue", "jackson-annotations")
                .ifPresent(found -> found.requireAtLeast(
                        annotations, ", for example with the property jackson-bom.version of Spring Boot 3"));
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
