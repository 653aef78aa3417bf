package dev.rumor.kiosk;

import io.micronaut.context.annotation.Value;
import io.micronaut.discovery.DiscoveryClient;
import io.micronaut.discovery.ServiceInstance;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.runtime.Micronaut;
import io.micronaut.runtime.context.scope.Refreshable;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import reactor.core.publisher.Mono;

/// A Micronaut application that is written for Consul. It has the same pages as the Spring application.
@NullMarked
@Refreshable
@Controller
public class Kiosk {

    private final String greeting;
    private final DiscoveryClient discovery;

    Kiosk(@Value("${greeting}") String greeting, DiscoveryClient discovery) {
        this.greeting = greeting;
        this.discovery = discovery;
    }

    public static void main(String[] arguments) {
        Micronaut.run(Kiosk.class, arguments);
    }

    @Get("/greeting")
    public String greeting() {
        return greeting;
    }

    @Get("/services")
    public Mono<List<String>> services() {
        return Mono.from(discovery.getServiceIds());
    }

    @Get("/warehouses")
    public Mono<List<URI>> warehouses() {
        return Mono.from(discovery.getInstances("warehouse"))
                .map(all -> all.stream().map(ServiceInstance::getURI).toList());
    }
}
