package dev.rumor.consul.syntax;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.json.JsonStreams;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.http.HttpError;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;

/// Encodes a response whose size depends on the stored values.
public final class JsonBytes {

    @FunctionalInterface
    public interface Content {
        void write(JsonGenerator json);
    }

    static final JsonFactory JSON = JsonStreams.builder().build();

    /// A response is complete in memory, because its header has a hash of it. Encoding needs three times its size.
    static final long MAX_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 16, 256 << 20);

    private static final SerializedString CREATE_INDEX = new SerializedString("CreateIndex");
    private static final SerializedString MODIFY_INDEX = new SerializedString("ModifyIndex");

    private JsonBytes() {}

    public static byte[] of(Content content) {
        ByteArrayOutputStream output = new ByteArrayOutputStream(0) {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                checkSize((long) count + length);
                super.write(bytes, offset, length);
            }
        };
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), output)) {
            content.write(json);
        }
        return output.toByteArray();
    }

    public static void checkSize(long bytes) {
        if (bytes > MAX_BYTES) {
            throw new HttpError(
                    ErrorCode.TOO_LARGE,
                    "the response is too large: the limit is " + MAX_BYTES
                            + " bytes; read a longer prefix, or use 'rumor export'; for services, use a filter");
        }
    }

    public static void writeIndexes(JsonGenerator json, ContentVersion version) {
        json.writeName(CREATE_INDEX);
        json.writeNumber(version.created());
        json.writeName(MODIFY_INDEX);
        json.writeNumber(version.modified());
    }

    /// Consul writes Base64, and null for no bytes.
    public static void writeBytes(JsonGenerator json, String name, byte[] bytes) {
        if (bytes.length == 0) {
            json.writeNullProperty(name);
        } else {
            // The encoder of the JDK uses vector instructions, unlike that of Jackson.
            byte[] encoded = Base64.getEncoder().encode(bytes);
            json.writeName(name);
            json.writeRawUTF8String(encoded, 0, encoded.length);
        }
    }
}
