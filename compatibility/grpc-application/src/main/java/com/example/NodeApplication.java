package com.example;

import dev.rumor.calls.NodeCalls;
import dev.rumor.client.CheckDefinition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

@NullMarked
public class NodeApplication {

    public static void main(String[] arguments) throws IOException {
        try (HealthServer server = new HealthServer()) {
            NodeCalls.run(new SimpleMeterRegistry(), List.of(CheckDefinition.grpc(server.address())));
            server.call();
        }
    }
}
