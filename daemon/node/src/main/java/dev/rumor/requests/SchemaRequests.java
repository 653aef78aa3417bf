package dev.rumor.requests;

import dev.rumor.api.Principal;
import dev.rumor.api.Schemas;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.KeyChange;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.host.Callback;
import dev.rumor.keys.history.Authorship;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.keys.schema.RuleSet;
import dev.rumor.keys.schema.ValueRule;
import dev.rumor.state.entry.Draft;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// The requests of one client for rules, and the validation of its values.
record SchemaRequests(ClientSession session) implements Schemas {
    /// For the check of the existing values. It ends before the time limits of the clients.
    private static final Duration REPORT_TIME = Duration.ofSeconds(5);

    /// Memory that a waiting change uses in addition to its key and value.
    private static final int CHANGE_BYTES = 100;

    private KeyValues keys() {
        return session.parts.keys();
    }

    private Principal client() {
        return session.keys.client();
    }

    @Override
    public CompletableFuture<SchemaReport> set(SchemaRule definition, WriteNote note, Wait wait) {
        return session.start(answer -> {
            Authorship by = requireAdmin(note);
            ValueRule rule = new ValueRule(definition);
            Draft entry = rule.encode();
            Runnable write = () -> {
                keys().rules().requireRoom(entry);
                answer.onCancel(keys().writeRule(entry, by, wait, answer.then(stored -> report(rule, stored, answer))));
            };
            session.keys.onLoopWhenReadable(
                    answer,
                    () -> enqueue(CHANGE_BYTES + entry.value().length, answer, () -> {
                        rule.requireValid();
                        whenWritable(answer, write);
                    }));
        });
    }

    private void report(ValueRule rule, Acknowledgement stored, Answer<SchemaReport> answer) {
        enqueue(
                0,
                answer,
                () -> answer.succeeded(rule.report(stored, keys().map().stream(rule.prefix()), REPORT_TIME)));
    }

    @Override
    public CompletableFuture<List<SchemaRule>> list() {
        return session.query(answer -> session.keys.onLoopWhenReadable(
                answer,
                () -> answer.succeeded(keys().rules().rules().stream()
                        .filter(rule ->
                                client().rights().watchDenial(rule.prefix()).isEmpty())
                        .map(ValueRule::definition)
                        .toList())));
    }

    @Override
    public CompletableFuture<Optional<Acknowledgement>> delete(String pattern, WriteNote note, Wait wait) {
        return session.start(answer -> {
            Authorship by = requireAdmin(note);
            Callback<Acknowledgement> deleted = answer.then(stored -> answer.succeeded(Optional.of(stored)));
            session.keys.onLoopWhenReadable(
                    answer,
                    () -> whenWritable(answer, () -> {
                        if (keys().rules().contains(pattern)) {
                            answer.onCancel(
                                    keys().writeRule(Draft.delete(ValueRule.keyOf(pattern)), by, wait, deleted));
                        } else {
                            answer.succeeded(Optional.empty());
                        }
                    }));
        });
    }

    private Authorship requireAdmin(WriteNote note) {
        Checks.allow(client().rights().denial(Rights.Action.ADMIN, ""));
        return session.keys.authorship(note);
    }

    /// Validates the values of a rollout. Any thread can call this method, and any thread can complete the result.
    ///
    /// @param checksSyntax see [RuleSet#findRefusal]
    CompletableFuture<Boolean> check(List<KeyChange> changes, boolean checksSyntax, Predicate<String> skipsSyntax) {
        return session.start(answer -> session.keys.onLoopWhenReadable(answer, () -> {
            RuleSet rules = keys().rules();
            if (checksSyntax || rules.concerns(changes)) {
                enqueue(
                        bytes(changes),
                        answer,
                        () -> rules.findRefusal(changes, checksSyntax, skipsSyntax)
                                .ifPresentOrElse(answer::failed, () -> answer.succeeded(true)));
            } else {
                answer.succeeded(true);
            }
        }));
    }

    /// Runs the write if its values are valid, and after the earlier writes of the client. Call this method on the
    /// event loop, when the map accepts writes. A node that is cut off from its cluster uses the rules that it has.
    ///
    /// Any client can call its write a restore, so only an admin is exempt, who could also delete the rule.
    void whenValid(List<KeyChange> changes, WriteNote note, Answer<?> answer, Runnable write) {
        RuleSet rules = note.isRestore() && client().rights().isAdmin() ? RuleSet.EMPTY : keys().rules();
        if (!rules.concerns(changes) && !keys().validations().hasTasksOf(client())) {
            write.run();
            return;
        }
        String hint = note.isRestore() ? "; a restore of such a value needs the right admin" : "";
        enqueue(
                bytes(changes),
                answer,
                () -> rules.findRefusal(changes, false)
                        .ifPresentOrElse(
                                refusal -> answer.failed(refusal.extended(refusal.code(), "", hint)),
                                () -> whenWritable(answer, write)));
    }

    private static long bytes(List<KeyChange> changes) {
        return changes.stream()
                .mapToLong(
                        each -> CHANGE_BYTES + each.key().length() + (each.value() == null ? 0 : each.value().length))
                .sum();
    }

    private void enqueue(long bytes, Answer<?> answer, Runnable step) {
        keys().validations().add(client(), bytes, () -> answer.run(same -> step.run()));
    }

    private void whenWritable(Answer<?> answer, Runnable stepOnLoop) {
        answer.runOnLoop(() -> session.keys.whenWritable(answer, stepOnLoop));
    }
}
