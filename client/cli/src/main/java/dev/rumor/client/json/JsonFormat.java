package dev.rumor.client.json;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.Health;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Member;
import dev.rumor.client.MemberFault;
import dev.rumor.client.Purged;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.Status;
import dev.rumor.client.Versions;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Timestamps;
import dev.rumor.client.wire.CursorTracker;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The JSON format of the public value types. The commands and the HTTP interface use the same format.
public final class JsonFormat {

    /// A record or a gap, with its cursor.
    public static JsonObject event(ReadEvent event) {
        JsonObject json = event instanceof ReadEvent.Received received
                ? record(received.record())
                : gap(((ReadEvent.Gap) event).records());
        return withCursor(json, event.cursor());
    }

    public static JsonObject withCursor(JsonObject json, String cursorOrSuffix) {
        return json.put(cursorOrSuffix.startsWith(CursorTracker.STEP) ? "cursor_suffix" : "cursor", cursorOrSuffix);
    }

    /// The payload is written as text, or in Base64 if it is not valid UTF-8.
    public static JsonObject record(ReceivedRecord record) {
        JsonObject json = new JsonObject()
                .put("id", record.id().toString())
                .put("node", record.id().node())
                .put("topic", record.topic())
                .put("time", Timestamps.format(record.time()))
                .put("origin", record.id().node());
        return record.text()
                .map(text -> json.put("payload", text))
                .orElseGet(() -> json.put("payload_base64", Base64.getEncoder().encodeToString(record.payload())));
    }

    private static JsonObject gap(RecordRange records) {
        JsonObject range = new JsonObject()
                .put("from", records.first().toString())
                .put("to", new RecordId(records.first().origin(), records.last()).toString());
        return new JsonObject().put("gap", range.put("origin", records.first().node()));
    }

    /// A key with its value, or with `"deleted": true`.
    public static JsonObject value(KeyValue value) {
        JsonObject json = new JsonObject().put("key", value.key());
        if (value.isDeleted()) {
            json.put("deleted", true);
        } else {
            value.text()
                    .map(text -> json.put("value", text))
                    .orElseGet(
                            () -> json.put("value_base64", Base64.getEncoder().encodeToString(value.value())));
        }
        json.put("id", value.id().toString())
                .put("node", value.id().node())
                .put("time", Timestamps.format(value.time()));
        value.expires().ifPresent(time -> json.put("expires", Timestamps.format(time)));
        return value.whileUp() ? json.put("while_up", true) : json;
    }

    public static JsonObject event(KeyEvent event) {
        if (event instanceof KeyEvent.Changed changed) {
            return value(changed.value());
        } else if (event instanceof KeyEvent.Conflict conflict) {
            return new JsonObject().put("conflict", value(conflict.winner())).put("lost", value(conflict.lost()));
        } else if (event instanceof KeyEvent.Live live) {
            return withCursor(new JsonObject(), live.cursor());
        }
        return new JsonObject().put("reset", true);
    }

    /// The id of one record of a broadcast, and the result of the wait.
    ///
    /// @param index the index of the record; the first record has index 0
    /// @param waited whether the broadcast waited for other members
    public static JsonObject acknowledgement(Acknowledgement result, int index, boolean waited) {
        JsonObject json = new JsonObject().put("id", result.id(index).toString());
        return waited ? json.put("reached", result.reached()).put("missing", result.missing()) : json;
    }

    public static JsonObject purged(Purged result) {
        return acknowledgement(result.acknowledgement(), 0, true).put("remains_in", result.remainsIn());
    }

    /// @param catalog has the tags of the members; empty if they are unknown
    public static String members(
            List<Member> members, Versions versions, List<CatalogMember> catalog, List<MemberFault> faults) {
        Map<String, MemberFault> byName = new HashMap<>();
        faults.forEach(each -> byName.put(each.member(), each));
        Map<String, Map<String, String>> tags = new HashMap<>();
        catalog.forEach(each -> tags.put(each.name(), each.tags()));
        return JsonObject.array(members.stream()
                .map(each -> {
                    JsonObject json = withTags(member(each, versions), tags.getOrDefault(each.name(), Map.of()));
                    MemberFault fault = byName.get(each.name());
                    return fault == null ? json : json.put("fault", fault(fault));
                })
                .toList());
    }

    public static JsonObject fault(MemberFault fault) {
        JsonObject json = new JsonObject()
                .put("member", fault.member())
                .put("disk", fault.disk())
                .put("too_small", fault.tooSmall());
        fault.behind().ifPresent(time -> json.put("behind_ms", time.toMillis()));
        return json;
    }

    private static JsonObject withTags(JsonObject member, Map<String, String> tags) {
        return tags.isEmpty() ? member : member.put("tags", ServiceJson.pairs(tags));
    }

    /// A line of `members --follow`.
    public static JsonObject memberEvent(String event, Instant time, Member member) {
        return commonFields(member).put("event", event).put("time", Timestamps.format(time));
    }

    /// The fields that the member list and the diagnosis of a member share.
    static JsonObject commonFields(Member member) {
        return new JsonObject()
                .put("name", member.name())
                .put("state", member.state())
                .put("reachability", member.reachability())
                .put("ephemeral", member.ephemeral())
                .put("joined", Timestamps.format(member.joined()))
                .put("addresses", member.addresses())
                .put("version", member.version());
    }

    private static JsonObject member(Member member, Versions versions) {
        return commonFields(member)
                .put("cluster_version", versions.cluster())
                .put("holds_back", versions.heldBackBy().contains(member.name()));
    }

    public static JsonObject receipts(RecordId record, Receipts receipts) {
        return new JsonObject()
                .put("id", record.toString())
                .put("stored", receipts.stored())
                .put("active", receipts.active())
                .put("missing", receipts.missing());
    }

    public static JsonObject status(Status status, Versions versions) {
        JsonObject json = new JsonObject()
                .put("name", status.name())
                .put("cluster", status.cluster())
                .put("origin", status.origin())
                .put("records", status.records())
                .put("bytes", status.bytes())
                .put("logs", status.logs().stream().map(JsonFormat::log).toList())
                .put("members", status.members())
                .put("connected", status.connected())
                .put("limits", limits(status.limits()))
                .put("version", status.version())
                .put("ephemeral", status.ephemeral())
                .put("cluster_version", versions.cluster())
                .put("held_back_by", versions.heldBackBy());
        Health health = status.health();
        addHealth(json.put("isolated", health.isIsolated(status.members())), health);
        List<MemberFault> faults = status.faults();
        if (!faults.isEmpty()) {
            json.put("faults", faults.stream().map(JsonFormat::fault).toList());
        }
        if (!status.awaitedSeeds().isEmpty()) {
            json.put("awaited_seeds", status.awaitedSeeds());
        }
        return json;
    }

    private static void addHealth(JsonObject json, Health health) {
        json.put("synchronised", health.synchronised());
        health.outOfContact().ifPresent(time -> json.put("out_of_contact_ms", time.toMillis()));
        json.put("clock_offsets_ms", millis(health.clockOffsets()))
                .put("absent_for_ms", millis(health.absentFor()))
                .put("keys", keys(health.keys()));
    }

    private static JsonObject millis(Map<String, Duration> times) {
        JsonObject json = new JsonObject();
        times.forEach((member, time) -> json.put(member, time.toMillis()));
        return json;
    }

    private static JsonObject keys(Health.Keys keys) {
        return new JsonObject()
                .put("count", keys.count())
                .put("max_count", keys.maxCount())
                .put("bytes", keys.bytes())
                .put("max_bytes", keys.maxBytes())
                .put("memory", keys.memory())
                .put("capacity", keys.capacity())
                .put("limited_by", keys.limitedBy())
                .put("problem", keys.problem());
    }

    /// The numbers have the same format as in record ids, because JavaScript cannot represent them exactly.
    private static JsonObject log(Status.Log log) {
        return new JsonObject()
                .put("origin", log.origin())
                .put("begin", RecordId.format(log.begin()))
                .put("stored", RecordId.format(log.stored()))
                .put("committed", RecordId.format(log.committed()));
    }

    private static JsonObject limits(Status.Limits limits) {
        return new JsonObject()
                .put("max_payload", limits.maxPayload())
                .put("retain_bytes", limits.retainBytes())
                .put("retain_hard", limits.retainHard());
    }

    private JsonFormat() {}
}
