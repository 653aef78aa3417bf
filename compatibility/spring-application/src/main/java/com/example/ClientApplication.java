package com.example;

import dev.rumor.calls.ClientCalls;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ConfigurableApplicationContext;

@NullMarked
public class ClientApplication {

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = WebServer.start()) {
            ClientCalls.main(arguments);
            WebServer.call(context);
        }
    }
}
