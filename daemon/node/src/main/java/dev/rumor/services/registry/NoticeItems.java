package dev.rumor.services.registry;

import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.internal.Contents;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.health.HealthNotice.Item;
import dev.rumor.protocol.health.HealthNotice.State;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Converts the states of checks and instances to the items of a [HealthNotice], and applies a notice to stored states.
public final class NoticeItems {

    private NoticeItems() {}

    public static long checkKey(String id) {
        return key("check " + id);
    }

    /// @param id empty for the member itself
    public static long instanceKey(String id) {
        return key("instance " + id);
    }

    /// Distinguishes draining from maintenance.
    private static long drainingKey(String id) {
        return key("draining " + id);
    }

    /// A client chooses its ids, and must not be able to find one with the key of another service.
    private static long key(String text) {
        return ByteBuffer.wrap(RegistrationStore.sha256(text)).getLong();
    }

    public static Item of(CheckState check) {
        return new Item(checkKey(check.id()), State.valueOf(check.status().name()), check.output());
    }

    public static Item ofInstance(String id, State state, String reason) {
        return new Item(instanceKey(id), state, transmitted(reason));
    }

    /// Replaces unpaired surrogates as the wire does, so that a text equals its stored and its received form.
    public static String transmitted(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    /// Announces draining as maintenance. A request of a client takes precedence.
    ///
    /// @param reasons by the id of the instance
    public static HealthNotice withDraining(HealthNotice notice, Map<String, String> reasons) {
        if (reasons.isEmpty()) {
            return notice;
        }
        Map<Long, Item> items = new HashMap<>();
        notice.items().forEach(item -> items.put(item.key(), item));
        reasons.forEach((id, reason) -> {
            if (notice.find(instanceKey(id))
                    .filter(item -> item.state().isFailure())
                    .isEmpty()) {
                items.put(instanceKey(id), ofInstance(id, State.MAINTENANCE, reason));
                items.put(drainingKey(id), new Item(drainingKey(id), State.MAINTENANCE, ""));
            }
        });
        return HealthNotice.limited(notice.isUnchecked(), items.values());
    }

    public static CheckState drainingState(String id, String reason) {
        return new Contents.OfCheckState(
                        CheckState.DRAINING_PREFIX + id,
                        "Draining",
                        CheckState.MAINTENANCE,
                        CheckStatus.CRITICAL,
                        reason,
                        "",
                        id)
                .result();
    }

    public static boolean removes(HealthNotice notice, String id) {
        return !notice.isEmpty()
                && notice.find(instanceKey(id))
                        .filter(item -> item.state() == State.REMOVED)
                        .isPresent();
    }

    /// The current checks of an instance or of the member.
    public static List<CheckState> apply(HealthNotice notice, String id, List<CheckState> stored) {
        if (notice.isEmpty()) {
            return stored;
        }
        Optional<Item> instance = notice.find(instanceKey(id));
        boolean isDraining =
                instance.isPresent() && notice.find(drainingKey(id)).isPresent();
        Stream<CheckState> kept = stored.stream()
                .filter(check -> !check.isMaintenance() || instance.isEmpty() || isDraining)
                .map(check -> apply(notice, check));
        Stream<CheckState> maintenance = instance.stream()
                .filter(item -> item.state() == State.MAINTENANCE)
                .map(item -> isDraining
                        ? drainingState(id, item.text())
                        : RegistrationEditor.maintenanceState(id, item.text()));
        return Stream.concat(kept, maintenance)
                .sorted(Comparator.comparing(CheckState::id))
                .toList();
    }

    /// A check that has failed keeps its reason, unless the notice has a newer one.
    public static CheckState apply(HealthNotice notice, CheckState stored) {
        long key = checkKey(stored.id());
        Item item = (stored.status() == CheckStatus.CRITICAL ? notice.find(key) : notice.findResult(key)).orElse(null);
        if (item == null) {
            return stored;
        }
        CheckStatus status = switch (item.state()) {
            case PASSING, IN_SERVICE -> CheckStatus.PASSING;
            case WARNING -> CheckStatus.WARNING;
            case CRITICAL, MAINTENANCE, REMOVED -> CheckStatus.CRITICAL;
        };
        return status == stored.status() && item.text().isEmpty()
                ? stored
                : new Contents.OfCheckState(
                                stored.id(),
                                stored.name(),
                                stored.kind(),
                                status,
                                stored.notes(),
                                item.text(),
                                stored.serviceId())
                        .result();
    }
}
