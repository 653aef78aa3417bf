package dev.rumor.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.internal.Contents;
import dev.rumor.consul.index.PortableNumbering;
import dev.rumor.consul.syntax.BoundedRegex;
import dev.rumor.consul.syntax.FilterParser;
import dev.rumor.consul.syntax.JsonShape;
import dev.rumor.http.HttpError;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FilterTest {

    static final JsonShape<ServiceInstance> SHAPE =
            new CatalogShapes("dc1", new CatalogVersions(PortableNumbering.INSTANCE, 0), ExternalFields.NONE).health;

    static final ServiceInstance WEB = new Contents.OfServiceInstance(
                    new Contents.OfCatalogMember(
                                    "n1",
                                    "n1~000001",
                                    "127.0.0.1",
                                    1,
                                    "0.3.0",
                                    Map.of("zone", "a"),
                                    false,
                                    List.of(),
                                    Instant.EPOCH)
                            .result(),
                    ServiceDefinition.of("web", 80).withTags(List.of("v1", "é")).withMeta(Map.of("a-b", "c")),
                    List.of(new Contents.OfCheckState("alive", "alive", "ttl", CheckStatus.WARNING, "", "", "web")
                            .result()),
                    CheckStatus.WARNING,
                    Instant.EPOCH)
            .result();

    static Stream<String> matching() {
        return Stream.of(
                "Service.Port==80",
                " ( Node.Meta.zone == `a` ) ",
                "Service.Meta[\"a-b\"] == c",
                "Service.Meta.missing != c",
                "\"\\u00e9\" in Service.Tags and Service.Tags contains \"\\xc3\\251\"",
                "v not in Service.Tags and we in Service.ID and zone in Node.Meta",
                "Service.Port == 80 or Service.Port == 1 and Service.Port == 2",
                "not Service.Port == 80 or Service.Tags is not empty",
                "Checks.Status == passing and Checks.Status != passing",
                "Node.Address matches `^(\\d{1,3}\\.){3}\\d{1,3}$` and Service.ID matches `(?i)EB`",
                "Service.ID matches `a{0,256}` and Service.ID matches `(?:^){990}`",
                "Service.ID matches `" + "(".repeat(170) + "a" + ")?".repeat(170) + "`",
                "Service.Kind != \"connect-proxy\" and Service.Connect.Native == false");
    }

    @ParameterizedTest
    @MethodSource("matching")
    void aFilterMatchesAndItsNegationDoesNot(String filter) {
        assertThat(FilterParser.parse(filter, SHAPE)).accepts(WEB);
        assertThat(FilterParser.parse("not (" + filter + ")", SHAPE)).rejects(WEB);
    }

    static Stream<String[]> invalid() {
        return Stream.of(new String[][] {
            {"Service.Port == 80 or Service.Prot == 1", "'Service.Prot' is not a supported selector"},
            {"Service.Meta.a.b == 1", "not a supported selector"},
            {"Service == 1", "an object"},
            {"Service.Tags == a", "use 'in'"},
            {"Service.Port == 99999999999999999999", "an integer"},
            {"Service.Port > 1", "at character 14"},
            {"Service.ID == web-1", "or the end"},
            {"Service.ID == \"web", "a string in quotes"},
            {"Service.ID == \"\\d\"", "escape sequences"},
            {"(Service.ID == web", "')'"},
            {"(".repeat(4000), "32 levels"},
            {"not ".repeat(1000), "32 levels"},
            {"a".repeat(4097), "the limit is 4096"},
            {"a".repeat(4000) + " == 1", "not a supported selector"},
            {"Service.ID matches a or ".repeat(17), "16 regular expressions"},
            {"Service.ID matches `(`", "malformed"},
            {"Service.ID matches `((a{999}){999}){999}`", "repetitions"},
            {"Service.ID matches `a{999}\\Q\\E{999}\\Q\\E{999}`", "repetitions"},
            {"Service.ID matches `a{0,1000}`", "256 optional repetitions"},
            {"Service.ID matches `a{1000}`", "1000 instructions"},
            {"Service.ID matches `(?i)[a-\\x{2000}]`", "(?i)"}
        });
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("invalid")
    void anInvalidFilterGetsAShortErrorWithoutAnyData(String filter, String problem) {
        assertThatThrownBy(() -> FilterParser.parse(filter, SHAPE))
                .isInstanceOf(HttpError.class)
                .message()
                .contains(problem)
                .hasSizeLessThan(250);
    }

    @Test
    void aRegularExpressionDoesNotBacktrack() {
        assertThat(BoundedRegex.compile("filter", "^(.*a){30}$")).rejects("a".repeat(500) + "b");
    }
}
