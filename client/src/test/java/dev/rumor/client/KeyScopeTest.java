package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyScopeTest {

    static final KeyScope SCOPE = new KeyScope(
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
    void itsTextHasNoNames() {
        assertThat(SCOPE.toString()).doesNotContain("secret");
    }
}
