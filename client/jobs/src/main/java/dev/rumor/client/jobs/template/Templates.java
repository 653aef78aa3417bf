package dev.rumor.client.jobs.template;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Renders the templates of one job, in one thread. A job without templates loads no class of Pebble.
@NullMarked
public final class Templates {

    /// For all files of a job together. The job needs several copies to install them, and to return to the previous
    /// ones. If the heap fills up in these steps, it can neither finish the change nor report the failure.
    public static final long MAX_FILE_BYTES = Runtime.getRuntime().maxMemory() / 8;

    public static final String HEAP_ADVICE = ", an eighth of the heap; raise -Xmx in RUMOR_JAVA_OPTS";

    private static final int MAX_CACHED_BYTES = 1 << 20;

    private final Map<ByteBuffer, Template> compiled = new HashMap<>();
    private final Duration timeLimit;
    private int cachedBytes;

    public Templates() {
        this(Duration.ofSeconds(10));
    }

    Templates(Duration timeLimit) {
        this.timeLimit = timeLimit;
    }

    public byte[] render(String name, byte[] source, TemplateData data) throws TemplateException {
        Template template = compiled.get(ByteBuffer.wrap(source));
        if (template == null) {
            template = Template.compile(name, source);
            cachedBytes += source.length;
            if (cachedBytes > MAX_CACHED_BYTES) {
                compiled.clear();
                cachedBytes = source.length;
            }
            compiled.put(ByteBuffer.wrap(source.clone()), template);
        }
        return template.render(name, data, new Budget(timeLimit));
    }
}
