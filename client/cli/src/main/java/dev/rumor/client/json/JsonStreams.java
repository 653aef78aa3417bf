package dev.rumor.client.json;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonRecyclerPools;

/// The common settings of Jackson's parsers and generators. The limits and the output are released, and differ from the
/// defaults of Jackson.
@NullMarked
public final class JsonStreams {

    public static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(1_000)
            .maxNumberLength(1_000)
            .maxNameLength(50_000)
            .maxStringLength(20_000_000)
            .build();

    private JsonStreams() {}

    public static JsonFactoryBuilder builder() {
        return JsonFactory.builder()
                .streamReadConstraints(LIMITS)
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(LIMITS.getMaxNestingDepth())
                        .build())
                // Members of different releases must write the same bytes, because the Consul API hashes them.
                .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
                // These parsers load more classes, and the input has few numbers.
                .disable(StreamReadFeature.USE_FAST_DOUBLE_PARSER, StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
                // The default pool never frees its buffers, and all threads compete for it.
                .recyclerPool(JsonRecyclerPools.threadLocalPool());
    }

    /// Writes a string, a number, a boolean or null. Jackson would need a mapper for this, which is slow to load.
    public static void writeScalar(JsonGenerator json, @Nullable Object value) {
        if (value == null) {
            json.writeNull();
        } else if (value instanceof String text) {
            json.writeString(text);
        } else if (value instanceof Boolean flag) {
            json.writeBoolean(flag);
        } else if (value instanceof Integer || value instanceof Long) {
            json.writeNumber(((Number) value).longValue());
        } else if (value instanceof Double number) {
            json.writeNumber(number);
        } else if (value instanceof Float number) {
            json.writeNumber(number);
        } else if (value instanceof Number number) {
            json.writeNumber(number.toString());
        } else {
            throw new IllegalStateException(
                    "not a JSON value: " + value.getClass().getName());
        }
    }
}
