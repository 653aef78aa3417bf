package com.example;

import dev.rumor.calls.ClientCalls;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;

/// The web server of the application. Its responses need Netty and Jackson.
@NullMarked
@SpringBootApplication
public class WebServer {

    static ConfigurableApplicationContext start() {
        return SpringApplication.run(WebServer.class);
    }

    static String healthUrl(ConfigurableApplicationContext context) {
        return "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + "/actuator/health";
    }

    static void call(ConfigurableApplicationContext context) {
        Map<?, ?> health = WebClient.create(healthUrl(context))
                .get()
                .retrieve()
                .bodyToMono(Map.class)
                .block();
        ClientCalls.report("framework", health.get("status"));
    }
}
