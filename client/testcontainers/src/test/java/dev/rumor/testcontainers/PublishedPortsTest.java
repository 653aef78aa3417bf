package dev.rumor.testcontainers;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Ports.Binding;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishedPortsTest {

    private final PublishedPorts published = new PublishedPorts();

    private Binding bind(Binding given, String host, String system) {
        ExposedPort port = ExposedPort.tcp(7400);
        Ports ports = new Ports(port, given);
        published.bind(ports, host, system, false);
        return ports.getBindings().get(port)[0];
    }

    private Binding bind() {
        return bind(Binding.empty(), "127.0.0.1", "Debian");
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, Debian, 127.0.0.1",
        "0.0.0.0, Debian, 127.0.0.1",
        "192.0.2.1, Debian, 192.0.2.1",
        "192.0.2.1, Docker Desktop, 127.0.0.1"
    })
    void aPortIsPublishedOnOneAddress(String host, String system, String address) {
        assertThat(bind(Binding.empty(), host, system).getHostIp()).isEqualTo(address);
    }

    @Test
    void aBindingOfTheUserRemains() {
        assertThat(bind(Binding.parse("192.0.2.1:8000"), "127.0.0.1", "Debian")).hasToString("192.0.2.1:8000");
        assertThat(bind(Binding.parse("8000"), "127.0.0.1", "Debian")).hasToString("127.0.0.1:8000");
    }

    /// The system alone would repeat a port among so many.
    @Test
    void eachAttemptGetsANewPortUntilOneSucceeds() {
        assertThat(Stream.generate(this::bind).limit(500)).doesNotHaveDuplicates();
        Binding started = bind();
        published.keep();
        assertThat(bind()).isEqualTo(started);
    }
}
