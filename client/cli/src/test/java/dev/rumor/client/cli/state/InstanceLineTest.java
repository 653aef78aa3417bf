package dev.rumor.client.cli.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.internal.Contents;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstanceLineTest {

    private static final CatalogMember MEMBER = new Contents.OfCatalogMember(
                    "n1", "n1", "192.0.2.1", 7400, "0.4.0", Map.of(), false, List.of(), Instant.EPOCH)
            .result();

    @ParameterizedTest
    @CsvSource({
        "{weight}, PASSING, 2, 5 2",
        "{weight}, PASSING, 0, 5",
        "{weight}, WARNING, 0, 1 1",
        "{port}, PASSING, 0, 80 80"
    })
    void aWarningLowersTheWeightButNeverToZero(String template, CheckStatus first, int warningWeight, String lines) {
        ServiceDefinition web = ServiceDefinition.of("web", 80).withWeight(5).withWarningWeight(warningWeight);
        List<ServiceInstance> instances = Stream.of(first, CheckStatus.WARNING)
                .map(status -> new Contents.OfServiceInstance(MEMBER, web, List.of(), status, Instant.EPOCH).result())
                .toList();
        InstanceLine line = new InstanceLine(template);
        assertThat(line.select(instances)).map(line::format).containsExactly(lines.split(" "));
    }
}
