package com.example;

import dev.rumor.calls.ClientCalls;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

@NullMarked
public class ClientApplication {

    public static void main(String[] arguments) throws IOException {
        try (HealthServer server = new HealthServer()) {
            ClientCalls.main(arguments);
            server.call();
        }
    }
}
