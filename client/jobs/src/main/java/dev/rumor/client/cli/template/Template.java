package dev.rumor.client.cli.template;

import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Utf8;
import io.pebbletemplates.pebble.error.ParserException;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.io.IOException;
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
        String text =
                Utf8.decode(source).orElseThrow(() -> new TemplateException(name, 1, "the template is not UTF-8 text"));
        try {
            return new Template(Sandbox.restrict(Grammar.parse(Utf8.withoutMark(text))));
        } catch (ParserException e) {
            throw new TemplateException(name, e.getLineNumber(), e.getPebbleMessage());
        }
    }

    byte[] render(String name, TemplateData data, Budget budget) throws TemplateException {
        PebbleTemplateImpl template = new PebbleTemplateImpl(null, body, name);
        Rendering rendering = new Rendering(template, new Inputs(data, budget), budget);
        try {
            TemplateOutput output = new TemplateOutput();
            body.render(template, output, rendering);
            return output.toByteArray();
        } catch (IOException | RuntimeException e) {
            Throwable cause = e;
            while (cause instanceof PebbleException && cause.getCause() != null) {
                cause = cause.getCause();
            }
            throw new TemplateException(
                    name, rendering.line, String.valueOf(cause.getMessage()), cause instanceof LimitExceeded);
        }
    }
}
