package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceLimitsTest {

    private static final ServiceDefinition WEB = ServiceDefinition.of("web", 80);
    private static final CheckDefinition HTTP = CheckDefinition.http("http://localhost/?token=secret");

    private static void assertRefused(Runnable change, String message) {
        assertThatThrownBy(change::run)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void eachSpellingOfAWildcardMeansTheAddressOfTheMember() {
        String wildcards = "0.0.0.0 0 0.0 000.000.000.000 0x0 0.0.0.0. :: [::] ::0 0:0:0:0:0:0:0:0000 ::%eth0"
                + " ::0.0.0.0 ::FFFF:0.0.0.0 ::ffff:0:0 0:0:0:0:0:ffff::";
        assertThat(wildcards.split(" ")).allMatch(each -> WEB.withAddress(each).equals(WEB));
        assertThat("10.0.0.0 0.0.0.1 0.example 0.0.0.0.0 ::1 ffff:: ::ffff ::ffff:0 ::ffff:0:0:0 0:ffff::".split(" "))
                .allMatch(each -> WEB.withAddress(each).address().equals(each));
    }

    @Test
    void anInvalidValueNamesItsLimit() {
        assertRefused(() -> ServiceDefinition.of("a b", 1), "1 to 128 of");
        assertRefused(() -> ServiceDefinition.of("a", 65_536), "between 0 and 65535");
        assertRefused(() -> WEB.withAddress("host:80"), "without a port");
        assertRefused(() -> WEB.withTags(Collections.nCopies(1025, "a")), "1025, but the limit is 1024");
        assertRefused(() -> WEB.withTags(Collections.nCopies(132, "a".repeat(1000))), "the limit is 131072");
        assertRefused(() -> new TaggedAddress("a\nb", 1), "control characters");
        assertRefused(() -> HTTP.withFailuresBeforeCritical(2).withFailuresBeforeWarning(3), "(3) must not exceed");
        assertRefused(() -> HTTP.withTls(true), "https://");
        assertRefused(() -> CheckDefinition.script(List.of("")), "must name a program");
        assertRefused(() -> WEB.withId("\ud800"), "valid Unicode");
        assertRefused(() -> HTTP.withHeaders(Map.of("A", List.of("1\r\nB: 2"))), "control characters");
        assertRefused(() -> HTTP.withInterval(Duration.ZERO), "between 100");
        assertRefused(() -> CheckDefinition.http("localhost:80/up"), "http://HOST");
        assertRefused(() -> CheckDefinition.tcp("localhost"), "HOST:PORT");
        assertRefused(() -> ServiceLimits.memberTags(List.of("a=1", "a=2")), "twice");
    }

    @ParameterizedTest
    @CsvSource({"http://web_1/a:1, web_1, 80", "HTTPS://u:1@[::1]?a, ::1, 443", "http://:81, localhost, 81"})
    void aUrlHasAnEndpoint(String url, String host, int port) {
        assertThat(CheckDefinition.http(url).endpoint()).contains(InetSocketAddress.createUnresolved(host, port));
    }

    @Test
    void aDefinitionPrintsNoSecrets() {
        assertThat(WEB.withCheck(HTTP.withBody("secret")).toString())
                .contains("web")
                .doesNotContain("secret");
    }

    @Test
    void onlyAnIpv6AddressKeepsItsBrackets() {
        assertThat(CheckDefinition.http("http://[127.0.0.1]:9998/a?[b]").target())
                .isEqualTo("http://127.0.0.1:9998/a?[b]");
        assertThat(CheckDefinition.http("https://u:p@[web]").target()).isEqualTo("https://u:p@web");
        assertThat(CheckDefinition.http("http://[::1]/").target()).isEqualTo("http://[::1]/");
        assertThat(CheckDefinition.tcp("[127.0.0.1]:80")).isEqualTo(CheckDefinition.tcp("127.0.0.1:80"));
        assertThat(CheckDefinition.grpc("[web]:80/a")).isEqualTo(CheckDefinition.grpc("web:80/a"));
        assertRefused(() -> CheckDefinition.http("http://[a]b/"), "http://HOST");
    }

    @Test
    void longNotesAreCutBetweenCharacters() {
        assertThat(HTTP.withNotes("a".repeat(512)).notes()).isEqualTo("a".repeat(512));
        assertThat(HTTP.withNotes("a".repeat(513)).notes()).isEqualTo("a".repeat(509) + "...");
        assertThat(HTTP.withNotes("😀".repeat(300)).notes()).isEqualTo("😀".repeat(254) + "...");
    }
}
