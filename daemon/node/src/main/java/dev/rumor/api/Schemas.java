package dev.rumor.api;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The requests of a [Session] about the rules for values. They fail and are cancelled like those of the session.
public interface Schemas {
    /// Adds a rule, or replaces the rule with the same pattern, and then checks the existing values. Needs the right
    /// `admin` . Fails with `INVALID` if the node cannot use the rule.
    CompletableFuture<SchemaReport> set(SchemaRule rule, WriteNote note, Wait wait);

    /// Returns the rules that can concern keys which the client may get, sorted by pattern.
    CompletableFuture<List<SchemaRule>> list();

    /// Needs the right `admin`. The result is empty if no rule has exactly this pattern.
    CompletableFuture<Optional<Acknowledgement>> delete(String pattern, WriteNote note, Wait wait);
}
