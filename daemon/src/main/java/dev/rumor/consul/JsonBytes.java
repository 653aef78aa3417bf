package dev.rumor.consul;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.rumor.client.ErrorCode;
import dev.rumor.http.HttpError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Encodes a response whose size depends on the stored values.
final class JsonBytes {

    @FunctionalInterface
    interface Content {
        void write(JsonGenerator json) throws IOException;
    }

    static final JsonFactory JSON = new JsonFactory();

    /// A response is complete in memory, because its header has a hash of it. Encoding needs three times its size.
    static final long MAX_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 16, 256 << 20);

    private JsonBytes() {}

    static byte[] of(Content content) {
        ByteArrayOutputStream output = new ByteArrayOutputStream(0) {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                checkSize((long) count + length);
                super.write(bytes, offset, length);
            }
        };
        try (JsonGenerator json = JSON.createGenerator(output)) {
            content.write(json);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return output.toByteArray();
    }

    static void checkSize(long bytes) {
        if (bytes > MAX_BYTES) {
            throw new HttpError(
                    ErrorCode.TOO_LARGE,
                    "the response is too large: the limit is " + MAX_BYTES
                            + " bytes; read a longer prefix, or use 'rumor export'; for services, use a filter");
        }
    }

    /// Consul writes Base64, and null for no bytes.
    static void writeBytes(JsonGenerator json, String name, byte[] bytes) throws IOException {
        if (bytes.length == 0) {
            json.writeNullField(name);
        } else {
            json.writeBinaryField(name, bytes);
        }
    }
}
