package dev.rumor.consul;

import static dev.rumor.consul.ConsulPort.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.security.TestAuthority;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the health service of grpc-java.
@Tag("discovery")
class GrpcCheckIT {

    private static final String SERVICE = "shop.v1/" + "Cart".repeat(40);

    private final NettyServerBuilder builder = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0));

    @AutoClose
    private ConsulPort port;

    private Server server;

    @AfterEach
    void stopServer() throws InterruptedException {
        server.shutdownNow().awaitTermination();
    }

    private void start() throws IOException {
        server = builder.build().start();
        port = ConsulPort.start("n1", Map.of()).ready();
    }

    private void register(String name, String suffix, boolean usesTls, boolean skipsVerification) {
        String check = "{'GRPC':'127.0.0.1:%d%s','GRPCUseTLS':%b,'TLSSkipVerify':%b,'Interval':'1s','Timeout':'1m'}"
                .formatted(server.getPort(), suffix, usesTls, skipsVerification);
        port.ok("PUT agent/service/register {'Name':'" + name + "','Check':" + check + "}");
    }

    private void expect(String name, int code, String output) {
        EVENTUALLY.untilAsserted(() -> assertThat(
                        port.expect(code, "GET agent/health/service/id/" + name).body())
                .contains(output));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCheckFollowsTheServer(boolean usesTls, @TempDir Path directory) throws Exception {
        HealthStatusManager health = new HealthStatusManager();
        health.setStatus(SERVICE, ServingStatus.SERVING);
        builder.addService(health.getHealthService());
        if (usesTls) {
            File pem = new TestAuthority()
                    .issueForHost(directory.resolve("pem"), "shop", 1)
                    .toFile();
            builder.useTransportSecurity(pem, pem);
        }
        start();
        register("whole", "", usesTls, true);
        register("cart", "/" + SERVICE, usesTls, true);
        register("unknown", "/other", usesTls, true);
        register("verified", "", true, false);

        expect("cart", 200, "gRPC status SERVING");
        expect("unknown", 503, "gRPC error 5: the server does not know this service");
        expect("verified", 503, usesTls ? "does not trust the certificate" : "does not use TLS");
        health.setStatus(SERVICE, ServingStatus.NOT_SERVING);
        expect("cart", 503, "gRPC status NOT_SERVING");
        expect("whole", 200, "gRPC status SERVING");
        health.setStatus("", ServingStatus.UNKNOWN);
        expect("whole", 503, "gRPC status UNKNOWN");
    }

    @Test
    void aServerWithoutAHealthServiceIsCritical() throws IOException {
        start();
        register("shop", "", false, false);
        expect("shop", 503, "the server has no health service");
    }
}
