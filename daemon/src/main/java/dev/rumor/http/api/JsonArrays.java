package dev.rumor.http.api;

import dev.rumor.api.Reclaimable;
import dev.rumor.client.text.JsonObject;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.StreamedBody;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Encodes the elements of an array while the client reads them, so a large array needs little memory.
@NullMarked
final class JsonArrays {

    /// The elements are shared with the catalogue, so a response holds only references.
    private static final long ELEMENT_BYTES = 8;

    private JsonArrays() {}

    static <T> ApiResponse response(List<T> elements, Function<T, JsonObject> encoder) {
        StreamedBody.Part part = part("[", elements, encoder, "]\n", true);
        return new ApiResponse.Streamed(ApiResponse.JSON, receiver -> receiver.accept(() -> part));
    }

    static <T> StreamedBody.Part event(List<T> elements, Function<T, JsonObject> encoder) {
        return part("data: [", elements, encoder, "]\n\n", false);
    }

    private static <T> StreamedBody.Part part(
            String start, List<T> elements, Function<T, JsonObject> encoder, String end, boolean isLast) {
        Reclaimable<List<T>> held = new Reclaimable<>(elements);
        int size = elements.size();
        Iterable<StreamedBody.Piece> pieces = () -> IntStream.rangeClosed(-1, size)
                .mapToObj(index -> {
                    if (index < 0 || index == size) {
                        return StreamedBody.Piece.of(index < 0 ? start : end);
                    }
                    return StreamedBody.Piece.of(
                            (index == 0 ? "" : ",") + encoder.apply(held.get().get(index)));
                })
                .iterator();
        return new StreamedBody.Part(pieces, ELEMENT_BYTES * elements.size(), isLast);
    }
}
