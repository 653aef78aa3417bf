package com.example;

import dev.rumor.calls.ClientCalls;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.NullMarked;

/// The gRPC server of the application. Its messages are generated protobuf classes.
@NullMarked
final class HealthServer implements AutoCloseable {

    private final Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(new HealthStatusManager().getHealthService())
            .build();

    HealthServer() throws IOException {
        server.start();
    }

    String address() {
        return "127.0.0.1:" + server.getPort();
    }

    void call() {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        try {
            HealthCheckRequest request = HealthCheckRequest.getDefaultInstance();
            ClientCalls.report("framework", HealthGrpc.newBlockingStub(channel).check(request).getStatus());
        } finally {
            channel.shutdownNow();
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
