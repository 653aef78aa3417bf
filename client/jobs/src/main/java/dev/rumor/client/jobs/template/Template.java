package dev.rumor.client.jobs.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.text.InvalidTextException;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Utf8;
import io.pebbletemplates.pebble.error.ParserException;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Writer;
import org.jspecify.annotations.NullMarked;

/// A compiled template. It uses Pebble without `PebbleEngine`, which would add a loader of files, HTML escaping, and
/// variables that hold Java objects.
@NullMarked
final class Template {

    private static final int MAX_SOURCE_BYTES = 256 << 10;

    private final BodyNode body;

    private Template(BodyNode body) {
        this.body = body;
    }

    static Template compile(String name, byte[] source) throws TemplateException {
        if (source.length > MAX_SOURCE_BYTES) {
            throw new TemplateException(
                    name, 1, "the template exceeds the limit of " + Quantity.bytes(MAX_SOURCE_BYTES));
        }
        try {
            return new Template(Sandbox.restrict(Grammar.parse(Utf8.decodeFile(source))));
        } catch (InvalidTextException e) {
            throw new TemplateException(name, e.line(), e.problem());
        } catch (ParserException e) {
            throw new TemplateException(name, e.getLineNumber(), e.getPebbleMessage());
        }
    }

    byte[] render(String name, TemplateData data, Budget budget) throws TemplateException {
        PebbleTemplateImpl template = new PebbleTemplateImpl(null, body, name);
        Rendering rendering = new Rendering(template, new Inputs(data, budget), budget);
        Output output = new Output();
        try {
            body.render(template, output, rendering);
            return output.bytes.toByteArray();
        } catch (IOException | RuntimeException e) {
            Throwable cause = e;
            while (cause instanceof PebbleException && cause.getCause() != null) {
                cause = cause.getCause();
            }
            throw new TemplateException(name, rendering.line, cause);
        }
    }

    private static final class Output extends Writer {

        private static final int MAX_BYTES = 32 << 20;

        private static final long LIMIT = Math.min(MAX_BYTES, Templates.MAX_FILE_BYTES);

        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void write(String text) {
            checkSpace(text.length());
            byte[] encoded = text.getBytes(UTF_8);
            checkSpace(encoded.length);
            bytes.writeBytes(encoded);
        }

        @Override
        public void write(char[] text, int offset, int length) {
            write(new String(text, offset, length));
        }

        private void checkSpace(int length) {
            if (length > LIMIT - bytes.size()) {
                throw new LimitExceeded("the output exceeds the limit of " + Quantity.bytes(LIMIT)
                        + (LIMIT < MAX_BYTES ? Templates.HEAP_ADVICE : ""));
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
