package dev.rumor.client.consumers;

import dev.rumor.proto.client.v2.ProcessSpec;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/// The process that runs a consumer or a job; see `ProcessSpec` in client.proto.
///
/// @param place empty unless the process is a sidecar
@NullMarked
public record ClientProcess(long id, String place, boolean isTemporary) {

    private static final int MAX_PLACE_CHARACTERS = 255;

    public ClientProcess {
        place = place.substring(0, Math.min(place.length(), MAX_PLACE_CHARACTERS));
    }

    public static ClientProcess create(String place, boolean isTemporary) {
        return new ClientProcess(ThreadLocalRandom.current().nextLong() | 1, place, isTemporary);
    }

    public static ClientProcess fromProtobuf(ProcessSpec process) {
        return new ClientProcess(process.getId(), process.getPlace(), process.getTemporary());
    }

    public ProcessSpec toProtobuf() {
        return ProcessSpec.newBuilder()
                .setId(id)
                .setPlace(place)
                .setTemporary(isTemporary)
                .build();
    }
}
