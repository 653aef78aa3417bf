package dev.rumor.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionJsonTest {

    private static ServiceDefinition read(String json) {
        return DefinitionJson.service(JsonFields.parse(json.replace('\'', '"').getBytes(UTF_8)));
    }

    @Test
    void namesIgnoreCaseAndUnsupportedFieldsMayBeZero() {
        ServiceDefinition service = read("""
            \uFEFF{'name':'web','PORT':80,'Tags':null,'Kind':'','Proxy':{'Expose':{}},'Meta':{'a_B':'1','ab':'2'},
             'Check':{},'checks':[{'http':'https://localhost/up','interval':2000000000,'Timeout':'1.5s','Args':[],
             'tls_skip_verify':true,'Method':'POST','Header':{'A':['b']},'Body':'c','CheckID':'up'},
             {'TCP':'localhost:80','Interval':'10s','DeregisterCriticalServiceAfter':'1h30m'}]}""");

        assertThat(service)
                .isEqualTo(ServiceDefinition.of("web", 80)
                        .withMeta(Map.of("a_B", "1", "ab", "2"))
                        .withCheck(CheckDefinition.http("https://localhost/up")
                                .withId("up")
                                .withInterval(Duration.ofSeconds(2))
                                .withTimeout(Duration.ofMillis(1500))
                                .withSkipVerify(true)
                                .withMethod("POST")
                                .withHeaders(Map.of("A", List.of("b")))
                                .withBody("c"))
                        .withCheck(CheckDefinition.tcp("localhost:80").withDeregisterAfter(Duration.ofMinutes(90))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'Kind':'connect-proxy' | 'Kind' is not supported
        'Connect':{'sidecar_service':{}} | no service mesh
        'Check':{'Args':['true'],'Interval':'1s'} | runs no scripts
        'Check':{'GRPC':'localhost:1'} | 'GRPC' is not supported
        'Check':{'TCP':'localhost:1'} | the interval
        'Check':{'TCP':'localhost:1','TTL':'1s'} | exactly one
        'Check':{'TTL':'1s','FailuresBeforeCritical':2} | 'FailuresBeforeCritical' must be 0 or 1
        'Check':{'TTL':'1s','TLSServerName':'a'} | 'TLSServerName' is not supported
        'Check':{'TTL':'10'} | a duration
        'Port':4294967376 | 32 bits
        'Tags':[1] | an array of strings
        'Tags':[[[[[[[[[[[[[[[[[[ | 16 levels
        'Tags':[ | invalid JSON in line 1
        'Port':1}{ | one JSON object
        """)
    void anErrorNamesTheProblem(String fields, String problem) {
        assertThatThrownBy(() -> read("{'Name':'web'," + fields + "}"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void thresholdsWithoutAnEffectAreAccepted(String count) {
        String json = """
            {'Name':'web','Check':{'TCP':'localhost:80','Interval':'10s','TLSServerName':'',
             'SuccessBeforePassing':#,'FailuresBeforeWarning':#,'failures_before_critical':#}}""";

        assertThat(read(json.replace("#", count)).checks()).containsExactly(CheckDefinition.tcp("localhost:80"));
    }
}
