package dev.rumor.consul.syntax;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import dev.rumor.client.ErrorCode;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.http.HttpError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;

/// Encodes a response whose size depends on the stored values.
public final class JsonBytes {

    @FunctionalInterface
    public interface Content {
        void write(JsonGenerator json) throws IOException;
    }

    static final JsonFactory JSON = new JsonFactory();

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
        try (JsonGenerator json = JSON.createGenerator(output)) {
            content.write(json);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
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

    public static void writeIndexes(JsonGenerator json, ContentVersion version) throws IOException {
        json.writeFieldName(CREATE_INDEX);
        json.writeNumber(version.created());
        json.writeFieldName(MODIFY_INDEX);
        json.writeNumber(version.modified());
    }

    /// Consul writes Base64, and null for no bytes.
    public static void writeBytes(JsonGenerator json, String name, byte[] bytes) throws IOException {
        if (bytes.length == 0) {
            json.writeNullField(name);
        } else {
            // The encoder of the JDK uses vector instructions, unlike that of Jackson.
            byte[] encoded = Base64.getEncoder().encode(bytes);
            json.writeFieldName(name);
            json.writeRawUTF8String(encoded, 0, encoded.length);
        }
    }
}
