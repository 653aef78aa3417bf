package dev.rumor.shop;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// An application that is written for Consul. It shows its configuration and the services that it has discovered.
@NullMarked
@SpringBootApplication
public class Shop {

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @RefreshScope
    @RestController
    static class Pages {

        private final String greeting;
        private final DiscoveryClient discovery;

        Pages(@Value("${greeting}") String greeting, DiscoveryClient discovery) {
            this.greeting = greeting;
            this.discovery = discovery;
        }

        @GetMapping("/greeting")
        public String greeting() {
            return greeting;
        }

        @GetMapping("/services")
        public List<String> services() {
            return discovery.getServices();
        }

        @GetMapping("/warehouses")
        public List<String> warehouses() {
            return discovery.getInstances("warehouse").stream()
                    .map(instance -> instance.getUri().toString())
                    .toList();
        }
    }
}
