package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.protocol.ScopeMapper;
import dev.rumor.client.wire.ScopeLimits;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyScopeTest {

    private static final KeyScope SCOPE = new KeyScope(
            List.of("a/", "b/"),
            Set.of("secret", "t.peb"),
            List.of("list/"),
            List.of("*.conf"),
            Set.of("a/secret", "a/t.peb"),
            Set.of("b/.rumor-manifest"));

    @ParameterizedTest
    @CsvSource({
        "b/secret a/secret c/secret a/other, b/secret",
        "a/list/1 a/list/.rumor-manifest b/x.conf, a/list/1 b/x.conf",
        "b/.rumor-manifest a/t.peb a/other, b/.rumor-manifest",
        "b/t.peb a/other a/secret a/.rumor-manifest c/other, b/t.peb a/other"
    })
    void selectsTheAffectingKeys(String changed, String affected) {
        assertThat(SCOPE.affected(List.of(changed.split(" ")))).containsExactly(affected.split(" "));
    }

    @Test
    void onlyALargeScopeWidensInARequest() {
        assertThat(ScopeMapper.fromProtobuf(KeyMessages.toProtobuf(SCOPE))).isEqualTo(SCOPE);
        Set<String> many = IntStream.rangeClosed(0, ScopeLimits.MAX_ENTRIES)
                .mapToObj(String::valueOf)
                .collect(Collectors.toSet());
        KeyScope large = new KeyScope(SCOPE.sources(), many, List.of(), List.of(), SCOPE.ignored(), Set.of());
        assertThat(KeyMessages.toProtobuf(large).getNamesList()).isEmpty();
        assertThat(ScopeMapper.fromProtobuf(KeyMessages.toProtobuf(large)).affected(List.of("a/secret", "a/other")))
                .containsExactly("a/other");
    }

    @Test
    void itsTextHasNoNames() {
        assertThat(SCOPE.toString()).doesNotContain("secret");
    }
}
