package dev.rumor.client;

import static dev.rumor.client.KeyScopeTest.SCOPE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.wire.ScopeLimits;
import dev.rumor.wire.mapping.ScopeMapper;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScopeMapperTest {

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
}
