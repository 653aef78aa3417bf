package dev.rumor.client.cli.formats;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Utf8;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads the JSON that Consul and etcd print for their keys.
@NullMarked
final class StoreExports {

    private StoreExports() {}

    /// Accepts `consul kv export`, its objects without the array, and the answer of `/v1/kv/?recurse`.
    static List<InputKey> consul(List<DocumentNode> documents, SkippedKeys skipped, Consumer<String> notes) {
        List<InputKey> keys = new ArrayList<>();
        Set<String> scopes = new HashSet<>();
        int folders = 0;
        for (DocumentNode entry :
                documents.stream().flatMap(StoreExports::items).toList()) {
            String key = text(entry, "key").orElseThrow(() -> missing(entry, "key"));
            if (field(entry, "value").isEmpty()) {
                throw missing(entry, "value");
            }
            scopes.add(text(entry, "partition").orElse("") + "/"
                    + text(entry, "namespace").orElse(""));
            if (scopes.size() > 1) {
                throw InputError.at(entry.line(), "a second namespace begins: import each one with its own --prefix");
            }
            byte[] value = base64(entry, "value");
            if (key.endsWith("/") && value.length == 0 && !isSet(entry, "flags")) {
                folders++;
                skipped.add(key);
            } else {
                keys.add(InputKey.set(key, value, entry.line())
                        .withFlags(text(entry, "flags").orElse("0")));
            }
        }
        if (folders > 0) {
            notes.accept("skipped " + KeyWording.count(folders) + " that Consul uses for folders");
        }
        return keys;
    }

    /// Accepts `etcdctl get -w json`, which omits empty values and an empty list.
    static List<InputKey> etcd(List<DocumentNode> documents, Consumer<String> notes) {
        List<InputKey> keys = new ArrayList<>();
        int leased = 0;
        for (DocumentNode document : documents) {
            for (DocumentNode entry : etcdEntries(document)) {
                byte[] name = base64(entry, "key");
                String key = Utf8.decode(name)
                        .orElseThrow(() -> InputError.at(
                                entry.line(),
                                "the key '" + KeyWording.shorten(TerminalText.escape(name)) + "' is not valid UTF-8"));
                keys.add(InputKey.set(key, base64(entry, "value"), entry.line()));
                leased += isSet(entry, "lease") ? 1 : 0;
            }
        }
        if (!keys.isEmpty() && keys.stream().allMatch(each -> each.valueBytes() == 0)) {
            notes.accept("all values are empty; if this is wrong, repeat etcdctl without --keys-only");
        }
        if (leased > 0) {
            notes.accept(
                    "the leases of " + KeyWording.count(leased) + " are not imported, so the values do not expire");
        }
        return keys;
    }

    private static List<DocumentNode> etcdEntries(DocumentNode document) {
        if (field(document, "header").isEmpty() && field(document, "kvs").isEmpty()) {
            throw missing(document, "kvs");
        }
        if (text(document, "more").equals(Optional.of("true"))) {
            throw RumorException.failed("the output of etcdctl is incomplete: repeat it without --limit");
        }
        return field(document, "kvs").stream().flatMap(StoreExports::items).toList();
    }

    private static Stream<DocumentNode> items(DocumentNode node) {
        return node instanceof DocumentNode.Sequence list ? list.items().stream() : Stream.of(node);
    }

    /// The HTTP API of Consul capitalises the names.
    private static Optional<DocumentNode> field(DocumentNode node, String name) {
        if (!(node instanceof DocumentNode.Mapping object)) {
            throw InputError.at(node.line(), "a JSON object is missing");
        }
        return object.fields().entrySet().stream()
                .filter(each -> each.getKey().equalsIgnoreCase(name))
                .map(each -> each.getValue())
                .findFirst();
    }

    private static Optional<String> text(DocumentNode object, String name) {
        Optional<DocumentNode> field = field(object, name);
        if (field.isEmpty()) {
            return Optional.empty();
        }
        if (!(field.get() instanceof DocumentNode.Scalar scalar)) {
            throw InputError.at(object.line(), "'" + name + "' must be a string");
        }
        return scalar.isNull() ? Optional.empty() : Optional.of(scalar.text());
    }

    private static boolean isSet(DocumentNode object, String name) {
        return !text(object, name).orElse("0").equals("0");
    }

    /// Both programs require padding. Without this rule, plain text such as `on` would count as Base64.
    private static byte[] base64(DocumentNode object, String name) {
        String text = text(object, name).orElse("");
        if (text.length() % 4 != 0 || !text.matches("[A-Za-z0-9+/]*+={0,2}")) {
            throw InputError.at(object.line(), "'" + name + "' is not valid Base64");
        }
        return Base64.getDecoder().decode(text);
    }

    private static RumorException missing(DocumentNode object, String name) {
        return InputError.at(object.line(), "'" + name + "' is missing");
    }
}
