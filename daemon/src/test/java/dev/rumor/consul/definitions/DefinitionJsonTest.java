package dev.rumor.consul.definitions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.consul.syntax.JsonFields;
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
                                .withFollowRedirects(true)
                                .withInterval(Duration.ofSeconds(2))
                                .withTimeout(Duration.ofMillis(1500))
                                .withSkipVerify(true)
                                .withMethod("POST")
                                .withHeaders(Map.of("A", List.of("b")))
                                .withBody("c"))
                        .withCheck(CheckDefinition.tcp("localhost:80").withDeregisterAfter(Duration.ofMinutes(90))));
    }

    @Test
    void theSpellingsAndDefaultsOfConsulAreAccepted() {
        ServiceDefinition service = read("""
            {'Name':'web','Kind':'typical','Namespace':'default','Partition':'default','Locality':{'Zone':'a'},
             'Checks':[{'TTL':'1s','FailuresBeforeCritical':3,'TLSServerName':'a','H2PingUseTLS':true},
              {'HTTP':'http://localhost/?q=a|b c','Interval':10,'disable_redirects':true},
              {'ScriptArgs':['a','b'],'Shell':'/bin/bash','Interval':'10s'}, {'script':'a b','Interval':'10s'}]}""");

        assertThat(service.checks())
                .containsExactly(
                        CheckDefinition.ttl(Duration.ofSeconds(1)),
                        CheckDefinition.http("http://localhost/?q=a%7Cb%20c").withInterval(Duration.ofSeconds(1)),
                        CheckDefinition.script(List.of("a", "b")),
                        CheckDefinition.script(List.of("/bin/sh", "-c", "a b")));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        http://[::1]:80/[a],    http://[::1]:80/%5Ba%5D
        http://a/?b=%&c=%20,    http://a/?b=%25&c=%20
        http://a/ü?b[]=/[c],    http://a/ü?b[]=/[c]
        http://a?b=$1 2#c d,    http://a?b=$1%202#c%20d
        http://me:p^w@a/{b},    http://me:p%5Ew@a/%7Bb%7D
        """)
    void onlyTheCharactersThatJavaRefusesAreEscapedInAUrl(String url, String expected) {
        ServiceDefinition service = read("{'Name':'web','Check':{'Interval':'1s','HTTP':'" + url + "'}}");

        assertThat(service.checks().getFirst().target()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'Kind':'connect-proxy' | 'Kind' is not supported
        'Connect':{'sidecar_service':{}} | no service mesh
        'Connect':{'Native':true} | no service mesh
        'Namespace':'team' | only the namespace
        'socket_path':'/run/web' | 'SocketPath' is not supported
        'Ports':[{'Name':'http','Port':80}] | 'Ports' is not supported
        'TaggedAddresses':{'wan':{'Host':'a'}} | 'Host' is not supported
        'Check':{'Args':['true'],'docker_container_id':'a'} | docker exec
        'Check':{'udp':'localhost:1'} | 'UDP' is not supported
        'Check':{'h2ping':'localhost:1'} | 'H2PING' is not supported
        'Check':{'alias_service':'db'} | 'AliasService' is not supported
        'Check':{'TCP':'localhost:1'} | the interval
        'Check':{'TCP':'localhost:1','TTL':'1s'} | exactly one
        'Check':{'TCP':':1','Interval':'1s','FailuresBeforeWarning':2} | must not exceed
        'Check':{'TCP':':1','Interval':'1s','SuccessBeforePassing':-1} | between 1 and 65535
        'Check':{'TTL':'1s','Retries':2} | 'Retries' is not supported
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
