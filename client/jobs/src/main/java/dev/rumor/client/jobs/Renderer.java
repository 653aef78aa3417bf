package dev.rumor.client.jobs;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.files.FileLayout;
import dev.rumor.client.jobs.secrets.Secrets;
import dev.rumor.client.jobs.template.TemplateData;
import dev.rumor.client.jobs.template.TemplateException;
import dev.rumor.client.jobs.template.Templates;
import dev.rumor.client.text.KeyPattern;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.SmallFiles;
import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Makes the files of a job from its data, and notes which names the templates read.
@NullMarked
final class Renderer {
    private static final String TEMPLATE = ".peb";
    private static final String NO_REVISION = "0".repeat(16);
    private static final int MAX_READS = 10_000;
    private static final int MAX_NAME_CHARACTERS = 1_024;

    /// @param files by relative path
    record Rendered(SortedMap<String, byte[]> files, String revision) {}

    private record Decrypted(ByteBuffer value, byte[] plain) {}

    /// The names, also of absent keys, and the prefixes that were read. The caller clears them.
    final Set<String> readNames = new HashSet<>();

    final Set<String> readPrefixes = new TreeSet<>();

    private final Job job;
    private final Consumer<String> log;
    private final boolean masksSecrets;
    private final Predicate<String> isFile;
    private final Templates templates = new Templates();

    /// A change of an instance must not start `sops` again.
    private final Map<String, Decrypted> decrypted = new HashMap<>();

    Renderer(Job job, boolean masksSecrets, Consumer<String> log) {
        this.log = log;
        this.job = job;
        this.masksSecrets = masksSecrets;
        this.isFile = KeyPattern.anyOf(job.patterns());
    }

    /// A mistyped prefix or pattern must not count as an empty set, which would delete all files.
    void requireFiles(JobData.Keys keys) {
        if (keys.localFiles().isEmpty() && keys.values().keySet().stream().noneMatch(isFile)) {
            throw RumorException.failed(
                    "no key in " + String.join(", ", job.sources().prefixesOf(keys.host())) + " matches "
                            + String.join(", ", job.patterns()));
        }
    }

    Rendered render(JobData data) throws StepFailure {
        try {
            return renderAll(data, select(data.keys()));
        } catch (RumorException e) {
            throw new StepFailure(StepFailure.describe(e));
        } catch (OutOfMemoryError e) {
            // The limits of a template can exceed a small heap. Its values are garbage now, so the job can continue.
            throw new StepFailure("the values of a template do not fit into the heap of "
                    + Quantity.bytes(Runtime.getRuntime().maxMemory()) + "; raise -Xmx in RUMOR_JAVA_OPTS");
        }
    }

    /// Returns the decrypted content by name.
    private SortedMap<String, byte[]> select(JobData.Keys keys) {
        decrypted
                .keySet()
                .removeIf(name ->
                        !keys.values().containsKey(name) && !keys.localFiles().containsKey(name));
        for (String name : job.patterns()) {
            if (KeyPattern.parse(name).parts().size() == 1 && !keys.values().containsKey(name)) {
                throw RumorException.failed(
                        "no source has the key '" + name + "' of 'files'; a local file begins with ./");
            }
        }
        SortedMap<String, byte[]> selected = new TreeMap<>();
        Map<String, String> names = new HashMap<>();
        Stream.concat(
                        keys.values().entrySet().stream().filter(each -> isFile.test(each.getKey())),
                        keys.localFiles().entrySet().stream())
                .forEach(each -> {
                    String name = each.getKey();
                    selected.put(name, plain(name, each.getValue()));
                    String other = names.put(path(name), name);
                    if (other != null) {
                        throw RumorException.failed(
                                "'" + other + "' and '" + name + "' would be the same file; rename one");
                    }
                });
        return selected;
    }

    private String path(String name) {
        String plain = decryptedName(name);
        return isTemplate(name) ? plain.substring(0, plain.length() - TEMPLATE.length()) : plain;
    }

    private boolean isTemplate(String name) {
        return decryptedName(name).endsWith(TEMPLATE);
    }

    /// An ordinary key such as `max.age` keeps its name.
    private String decryptedName(String name) {
        Decrypted known = decrypted.get(name);
        boolean isAge = name.endsWith(".age")
                && known != null
                && !Arrays.equals(known.plain(), known.value().array());
        return isAge ? name.substring(0, name.lastIndexOf('.')) : name;
    }

    /// The revision depends on all files, so the templates that contain it are rendered twice.
    private Rendered renderAll(JobData data, SortedMap<String, byte[]> selected) throws StepFailure {
        SortedMap<String, byte[]> files = new TreeMap<>();
        Map<String, byte[]> withRevision = new TreeMap<>();
        long bytes = 0;
        for (Map.Entry<String, byte[]> each : selected.entrySet()) {
            String name = each.getKey();
            View view = new View(data, NO_REVISION);
            byte[] content = isTemplate(name) ? view.render(name, each.getValue()) : each.getValue();
            bytes += content.length;
            if (bytes > Templates.MAX_FILE_BYTES) {
                throw new StepFailure("the files exceed the limit of " + Quantity.bytes(Templates.MAX_FILE_BYTES)
                        + Templates.HEAP_ADVICE);
            }
            files.put(path(name), content);
            if (view.hasReadRevision) {
                withRevision.put(name, each.getValue());
            }
        }
        FileLayout.requireValid(files.keySet(), "");
        String revision = revision(files);
        for (Map.Entry<String, byte[]> each : withRevision.entrySet()) {
            files.put(path(each.getKey()), new View(data, revision).render(each.getKey(), each.getValue()));
        }
        return new Rendered(files, revision);
    }

    /// Programs publish the revision. It includes the identity, so that nobody can test a guessed secret with it.
    private String revision(SortedMap<String, byte[]> files) {
        MessageDigest digest = Sha256.newDigest();
        job.identity().filter(any -> !masksSecrets).ifPresent(identity -> {
            try {
                digest.update(SmallFiles.read(identity));
            } catch (IOException e) {
                throw RumorException.failed(JobFile.cannotRead(identity, e));
            }
        });
        files.forEach((path, content) -> {
            digest.update((path + "\n" + content.length + "\n").getBytes(StandardCharsets.UTF_8));
            digest.update(content);
        });
        return HexFormat.of().formatHex(digest.digest()).substring(0, NO_REVISION.length());
    }

    private byte[] plain(String name, ByteBuffer value) {
        Decrypted known = decrypted.get(name);
        if (known == null || !known.value().equals(value)) {
            known = new Decrypted(value, decrypt(name, value.array()));
            decrypted.put(name, known);
        }
        return known.plain();
    }

    private byte[] decrypt(String name, byte[] value) {
        if (!Secrets.isEncrypted(job.identity().isPresent() ? name : name.replaceFirst("\\.age$", ""), value)) {
            return value;
        }
        Path identity = job.identity()
                .orElseThrow(() -> RumorException.failed("'" + name + "' is encrypted; give the job an 'identity'"));
        return masksSecrets ? Secrets.masked(name, value) : new Secrets(identity).decrypt(name, value);
    }

    private final class View implements TemplateData {
        private final JobData data;
        private final String revision;
        private boolean hasReadRevision;
        private boolean hasReadValue;

        View(JobData data, String revision) {
            this.data = data;
            this.revision = revision;
        }

        /// The log and clients without the right for a value see the reason, so only the details may quote it.
        byte[] render(String name, byte[] source) throws StepFailure {
            try {
                return templates.render(name, source, this);
            } catch (TemplateException e) {
                String cause = String.valueOf(e.getMessage());
                boolean hasSecrets = job.identity().isPresent() && !masksSecrets;
                if (e.quotesNothing() || !hasSecrets && !hasReadValue) {
                    throw new StepFailure(cause);
                }
                Optional<String> summary =
                        e.summary(new String(source, StandardCharsets.UTF_8)).filter(any -> !hasSecrets);
                if (summary.isEmpty() && job.identity().isEmpty() && !masksSecrets) {
                    log.accept(e.place() + ": 'rumor apply --dry-run --show-values' prints the cause");
                }
                throw new StepFailure(e.place() + ": " + summary.orElse("the template has failed"), cause, false);
            }
        }

        @Override
        public Optional<byte[]> key(String name) {
            hasReadValue |= data.keys().values().containsKey(name);
            note(readNames, name);
            return Optional.ofNullable(data.keys().values().get(name)).map(value -> plain(name, value));
        }

        @Override
        public List<String> names(String prefix) {
            note(readPrefixes, prefix);
            return data.keys().values().keySet().stream()
                    .filter(name -> name.startsWith(prefix))
                    .toList();
        }

        /// A template can compute any number of names. Beyond the limits, all keys count as read.
        private void note(Set<String> reads, String name) {
            if (reads.size() < MAX_READS && name.length() <= MAX_NAME_CHARACTERS) {
                reads.add(name);
            } else {
                readPrefixes.add("");
            }
        }

        @Override
        public List<Map<String, Object>> service(String name) {
            String service = name.toLowerCase(Locale.ROOT);
            if (!job.sources().services().contains(service)) {
                throw RumorException.failed("the sources of the job lack 'service:" + name + "'");
            }
            return data.instances().values().stream()
                    .filter(each -> each.service().equals(service))
                    .map(Instance::fields)
                    .toList();
        }

        @Override
        public String hostName() {
            return data.keys().host().name();
        }

        @Override
        public Map<String, String> hostTags() {
            return new TreeMap<>(data.keys().host().tags());
        }

        @Override
        public String revision() {
            hasReadRevision = true;
            return revision;
        }
    }
}
