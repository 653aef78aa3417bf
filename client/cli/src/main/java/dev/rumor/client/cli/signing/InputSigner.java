package dev.rumor.client.cli.signing;

import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.formats.ImportSource;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.SigningKey;
import dev.rumor.client.shared.Manifest;
import dev.rumor.client.shared.SignedSets;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.wire.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Adds the manifest to the input of `import` or `deploy`. The keys of the cluster can cause a refusal, but are never
/// signed, because any member can write them.
@NullMarked
public final class InputSigner {

    /// @param needsTests whether each change of the signed set must be a change of a key, which a host can test
    public record Options(boolean prunes, boolean isDryRun, boolean needsTests) {}

    private final ImportSource source;
    private final SigningKey key;
    private final Consumer<String> log;
    private final String prefix;
    private final String manifestKey;

    InputSigner(ImportSource source, SigningKey key, Consumer<String> log) {
        this.log = log;
        this.source = source;
        this.key = key;
        this.prefix = source.prefix();
        this.manifestKey = prefix + ManifestKey.NAME;
    }

    /// The manifest follows the values, so that it appears only when the new set is complete.
    public List<InputKey> sign(List<InputKey> input, RumorClient client, Options options) {
        List<InputKey> keys =
                input.stream().filter(each -> !ManifestKey.matches(each.key())).toList();
        SortedMap<String, String> hashes = hashes(keys);
        byte[] manifest = Manifest.sign(prefix, hashes, key);
        checkSize(manifest, hashes.size(), client.status().limits().maxPayload());
        StoredManifests stored = new StoredManifests(client);
        refuseInnerSet(stored);
        byte[] before = stored.value(manifestKey).map(KeyValue::value).orElse(new byte[0]);
        Optional<Manifest> own = Manifest.read(manifestKey, before);
        List<String> innerKeys = stored.keysBelow(prefix);
        // Jobs follow the outermost manifest, so this one also replaces the sets of longer prefixes.
        List<Manifest> replaced = Stream.concat(
                        own.stream(), innerKeys.stream().flatMap(each -> stored.find(each).stream()))
                .toList();
        replaced.forEach(each -> requireDeletions(each, keys, options.prunes()));
        Optional<SortedMap<String, String>> signed = own.map(Manifest::hashes);
        if (signed.isPresent() && options.needsTests()) {
            requireChanges(signed.get(), hashes, stored);
        }
        // The dry run of a pull request has another token than the deployment.
        boolean keepsSigner = options.isDryRun() && signed.equals(Optional.of(hashes));
        List<InputKey> all = new ArrayList<>(keys);
        all.add(InputKey.set(manifestKey, keepsSigner ? before : manifest, 0));
        // Otherwise, the deletion of this manifest would return jobs to an inner one.
        innerKeys.forEach(inner -> all.add(InputKey.delete(inner)));
        if (!options.isDryRun()) {
            warnOfNewSigner(replaced);
        }
        return all;
    }

    /// An import has no gate, and a job that is stopped tests nothing.
    private void warnOfNewSigner(List<Manifest> replaced) {
        String signer = Encoding.text(key.publicKey());
        replaced.stream()
                .filter(old -> !old.signer().equals(signer))
                .findFirst()
                .ifPresent(old -> log.accept("warning: another key has signed " + old.prefix()
                        + " so far; jobs refuse the new set unless their signers include " + signer));
    }

    private static SortedMap<String, String> hashes(List<InputKey> keys) {
        SortedMap<String, String> hashes = new TreeMap<>();
        for (InputKey each : keys) {
            KeyChange change = each.change();
            if (change.whileUp() || !change.ttl().isZero()) {
                throw each.invalid("has a lifetime, so its end would break the signed set: remove it from the input");
            } else if (change.value() == null) {
                hashes.remove(each.key());
            } else {
                hashes.put(each.key(), Sha256.hex(change.value()));
            }
        }
        if (hashes.isEmpty()) {
            throw RumorException.failed("--sign refuses an input without values: check the path");
        }
        return hashes;
    }

    private static void checkSize(byte[] manifest, int keys, long limit) {
        if (manifest.length > limit) {
            throw RumorException.failed("the manifest of " + KeyWording.count(keys) + " has "
                    + Quantity.number(manifest.length) + " bytes, and the limit is " + Quantity.number(limit)
                    + " (--max-payload): sign longer prefixes one at a time");
        }
    }

    private void refuseInnerSet(StoredManifests stored) {
        for (String outer : SignedSets.manifestKeys(prefix)) {
            if (!outer.equals(manifestKey) && stored.find(outer).isPresent()) {
                String whole = Manifest.prefixOf(outer);
                throw RumorException.failed(
                        prefix + " is a part of the signed set " + whole + ": pass the whole set with '--prefix "
                                + whole + " --sign', or end that set with 'rumor delete " + outer + "'");
            }
        }
    }

    /// Jobs remove the file of a key that leaves the manifest. Only a deletion shows this in the diff, gets a canary,
    /// and counts for the limit of `--prune`.
    private void requireDeletions(Manifest signed, List<InputKey> input, boolean prunes) {
        Set<String> dropped = new TreeSet<>(signed.hashes().keySet());
        input.forEach(each -> dropped.remove(each.key()));
        for (String each : dropped) {
            boolean isSkipped = source.skipped().contains(each);
            if (isSkipped || !prunes) {
                throw RumorException.failed(
                        "the input lacks the signed key '" + each + "', so jobs would remove its file: "
                                + (isSkipped
                                        ? "the command has skipped it, so complete the input or remove the skipped part"
                                        : adviceForDropped(signed)));
            }
        }
    }

    private String adviceForDropped(Manifest signed) {
        return signed.prefix().equals(prefix)
                ? "pass the whole set, or add --prune"
                : "a signature of " + prefix + " replaces the signed set " + signed.prefix()
                        + "; add its files to the input, sign another prefix, or delete them with --prune";
    }

    /// After an unsigned write, the manifest alone would change the files, on all hosts at once. This includes a
    /// dropped key that has got a lifetime, because `--prune` keeps it.
    private void requireChanges(Map<String, String> before, Map<String, String> after, StoredManifests stored) {
        SortedSet<String> untested = new TreeSet<>(before.keySet());
        untested.addAll(after.keySet());
        untested.removeIf(each -> Objects.equals(before.get(each), after.get(each)));
        if (untested.isEmpty()) {
            return;
        }
        Map<String, String> current = stored.hashes(prefix);
        untested.removeIf(each -> after.containsKey(each)
                ? !Objects.equals(current.get(each), after.get(each))
                : stored.value(each)
                        .filter(value -> value.expires().isEmpty() && !value.whileUp())
                        .isPresent());
        if (!untested.isEmpty()) {
            throw RumorException.failed("'" + untested.first()
                    + "' was already changed without a signature, so no host can test the change: "
                    + "revert it first, or add --allow-untested");
        }
    }
}
