package dev.rumor.client.jobs;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.files.FileLayout;
import dev.rumor.client.cli.files.FilePaths;
import dev.rumor.client.cli.files.FileSet;
import dev.rumor.client.cli.formats.KeyDiff;
import dev.rumor.client.text.HiddenValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Prints how the files of a job would change. It never prints a decrypted value, or an installed file with secrets.
///
/// @param undeployed see [Layers#merge]. Nobody may have reviewed these keys, so their templates get only placeholders.
///     With the real secrets, a template can reveal them through its error, the changed files, or the exit code.
@NullMarked
record DryRun(
        Layers layers,
        JobSources.State state,
        Map<String, Map<String, byte[]>> undeployed,
        Consumer<String> log,
        HiddenValues hidden) {

    void print(Output out) throws StepFailure {
        Job job = layers.job();
        JobData data = new JobData(layers.merge(state.keys(), undeployed).keys(), state.instances());
        Renderer masking = new Renderer(job, true, log);
        masking.requireFiles(data.keys());
        try {
            compare(masking, data, new KeyDiff(out, false, hidden));
        } catch (StepFailure masked) {
            if (!undeployed.isEmpty() && job.identity().isPresent()) {
                throw new StepFailure(
                        describe(masked) + "; with --with, each secret is a placeholder, so leave numbers and"
                                + " switches unencrypted in a document of SOPS");
            } else if (job.identity().filter(Files::isReadable).isEmpty()) {
                throw new StepFailure(describe(masked));
            }
            try {
                compare(new Renderer(job, false, log), data, new KeyDiff(out, false, HiddenValues.ALL));
            } catch (StepFailure real) {
                throw new StepFailure(real.reason() + "; with placeholders for the secrets: " + describe(masked));
            }
        }
    }

    /// Only for a renderer that masks the secrets.
    private String describe(StepFailure failure) {
        return failure.details.isEmpty() ? failure.reason() : hidden.reason(failure.details, failure.reason());
    }

    private void compare(Renderer renderer, JobData data, KeyDiff diff) throws StepFailure {
        Map<String, byte[]> rendered = renderer.render(data).files();
        layout().unusedRules(rendered.keySet()).forEach(log);
        Map<String, byte[]> after = layout().place(rendered);
        Map<String, byte[]> before = undeployed.isEmpty() ? installed(renderer, after.keySet()) : deployed(renderer);
        SortedSet<String> paths = new TreeSet<>(before.keySet());
        paths.addAll(after.keySet());
        paths.removeIf(path -> Arrays.equals(before.get(path), after.get(path)));
        Path directory = layout().directory();
        paths.forEach(path -> diff.printFile(directory.resolve(path).toString(), before.get(path), after.get(path)));
        diff.out().flush();
        log.accept("would change " + paths.size() + (paths.size() == 1 ? " file" : " files"));
    }

    private FileLayout layout() {
        Job.Target target = layers.job().target();
        return target.layout(target.directory().orElse(Path.of("")));
    }

    /// A pull request can contain the first version, or the fix of a broken one.
    private Map<String, byte[]> deployed(Renderer renderer) {
        try {
            JobData data = new JobData(layers.merge(state.keys()).keys(), state.instances());
            return layout().place(renderer.render(data).files());
        } catch (StepFailure | RumorException e) {
            log.accept("all files count as new, because the deployed keys fail: " + e.getMessage());
            return Map.of();
        }
    }

    private Map<String, byte[]> installed(Renderer renderer, Set<String> paths) throws StepFailure {
        Optional<Path> directory = layers.job().target().directory();
        if (directory.isEmpty()) {
            return Map.of();
        }
        try {
            if (layers.job().identity().isEmpty()) {
                return FileSet.read(directory.get(), paths);
            }
            JobData saved = new SavedData(directory.get().resolve(FilePaths.RESERVED), layers).data();
            log.accept("the files can contain secrets, so this is a comparison with the last applied keys");
            return saved == null
                    ? Map.of()
                    : FileSet.placeAsInstalled(
                            directory.get(), renderer.render(saved).files());
        } catch (IOException e) {
            throw RumorException.failed(JobFile.cannotRead(directory.get(), e));
        }
    }
}
