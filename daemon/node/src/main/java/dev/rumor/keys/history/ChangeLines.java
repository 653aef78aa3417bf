package dev.rumor.keys.history;

import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.history.Purges;
import dev.rumor.state.history.Revision;
import dev.rumor.state.rollout.ClientAction;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;

/// Creates the lines of the setting `log-changes`, and those of late writes. They never contain a value.
public final class ChangeLines {

    /// The end of each log at the start. The node applies these records again.
    private final Map<Origin, Long> logged = new HashMap<>();

    public void start(Event.Started started) {
        for (Event.StoredLog log : started.logs()) {
            if (!log.runEnds().isEmpty()) {
                logged.put(log.origin(), log.runEnds().getLast().number());
            }
        }
    }

    /// Any thread can call this method after the start.
    public void log(ReplicaEffect.Applied applied, Logger log) {
        if (applied.id().number() <= logged.getOrDefault(applied.id().origin(), 0L)) {
            return;
        }
        Attributes attributes = applied.record().attributes();
        String author = new Authorship(Revision.authorOf(applied.topic(), attributes), "")
                .author()
                .map(each -> author(each.name(), each.isVerified()))
                .orElse("");
        String end = " id=" + applied.id() + author + fields("message", attributes.message());
        for (Change change : applied.record().changes()) {
            String action = change.value() == null ? "delete" : "set";
            if (SystemKeys.isRule(change.key())) {
                String pattern =
                        change.key().substring(SystemKeys.of(SystemKeys.RULES).length());
                log.info("change: {}-schema pattern={}{}", action, quote(pattern), end);
            } else if (RolloutKeys.contains(change.key())) {
                logRollout(change, applied, end, log);
            } else if (SystemKeys.contains(change.key())) {
                Purges.purgedKey(change.key(), change.value())
                        .ifPresent(key -> log.info("change: purge key={}{}", quote(key), end));
            } else {
                log.info("change: {} key={}{}", action, quote(change.key()), end);
            }
        }
    }

    private static void logRollout(Change change, ReplicaEffect.Applied applied, String end, Logger log) {
        byte[] value = change.value();
        String rollout = quote(RolloutKeys.idOf(change.key()));
        if (value != null && RolloutKeys.isDefinition(change.key())) {
            log.info("change: start-rollout rollout={}{}", rollout, end);
        } else if (value != null) {
            ClientAction.of(change.key(), value, applied.record().attributes()).ifPresent(action -> {
                String verb = action.kind().name().toLowerCase(Locale.ROOT);
                String author = action.author()
                        .map(each -> author(each.name(), each.isVerified()))
                        .orElse("");
                log.info("change: {}-rollout rollout={} id={}{}", verb, rollout, applied.id(), author);
            });
        }
    }

    public static void log(AccessStatement statement, String signer, Logger log) {
        String terms = statement.isRevocation()
                ? ""
                : " rights=" + quote(statement.rightsText())
                        + statement
                                .expires()
                                .map(time -> " expires=" + Timestamps.format(time))
                                .orElse("");
        log.info(
                "change: {} name={} token={}{} author={} verified=true",
                statement.isRevocation() ? "revoke" : "grant",
                quote(statement.name()),
                AccessStatement.idOf(statement.subject()),
                terms,
                quote(signer));
    }

    public static void log(ReplicaEffect.LateWrite late, Logger log) {
        log.warn("a late write may have restored a deleted key: key={} id={}", quote(late.key()), late.id());
    }

    static String author(String name, boolean isVerified) {
        return " author=" + quote(name) + " verified=" + isVerified;
    }

    /// @param fields names and values in turn
    static String fields(String... fields) {
        StringBuilder text = new StringBuilder();
        for (int k = 0; k < fields.length; k += 2) {
            text.append(fields[k + 1].isEmpty() ? "" : " " + fields[k] + "=" + quote(fields[k + 1]));
        }
        return text.toString();
    }

    /// A text can end neither its field nor its line.
    private static String quote(String text) {
        return '"' + TerminalText.escape(text.replace("\\", "\\\\")).replace("\"", "\\\"") + '"';
    }
}
