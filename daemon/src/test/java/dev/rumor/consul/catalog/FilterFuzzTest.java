package dev.rumor.consul.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.consul.syntax.FilterParser;
import dev.rumor.http.HttpError;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests for the fuzzer Jazzer, see docs/internals/testing.md. In a normal build, each test uses only recorded input.
class FilterFuzzTest {

    @MethodSource("filters")
    @FuzzTest
    void anyFilterIsEvaluatedOrRefused(byte[] input) {
        String text = new String(input, UTF_8);
        try {
            boolean matches = FilterParser.parse(text, FilterTest.SHAPE).test(FilterTest.WEB);
            assertThat(FilterParser.parse("not (" + text + ")", FilterTest.SHAPE)
                            .test(FilterTest.WEB))
                    .isNotEqualTo(matches);
        } catch (HttpError invalid) {
            assertThat(invalid.getMessage()).startsWith("invalid filter").hasSizeLessThan(250);
        }
    }

    static Stream<byte[]> filters() {
        return Stream.concat(FilterTest.matching(), FilterTest.invalid().map(each -> each[0]))
                .map(each -> each.getBytes(UTF_8));
    }
}
