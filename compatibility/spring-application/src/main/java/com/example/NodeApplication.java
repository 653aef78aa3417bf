package com.example;

import dev.rumor.calls.NodeCalls;
import dev.rumor.client.CheckDefinition;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ConfigurableApplicationContext;

@NullMarked
public class NodeApplication {

    public static void main(String[] arguments) throws IOException {
        try (ConfigurableApplicationContext context = WebServer.start()) {
            CheckDefinition health = CheckDefinition.http(WebServer.healthUrl(context));
            NodeCalls.run(context.getBean(MeterRegistry.class), List.of(health));
            WebServer.call(context);
        }
    }
}
