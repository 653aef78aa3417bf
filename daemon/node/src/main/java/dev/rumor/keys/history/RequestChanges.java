package dev.rumor.keys.history;

import dev.rumor.api.ChangeLog;
import dev.rumor.api.NodeException;
import dev.rumor.client.Author;
import dev.rumor.client.ErrorCode;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Logs the changes of a request whose record has no author, so that only this node knows the client. Any thread can
/// call the methods.
public final class RequestChanges implements ChangeLog {

    private final Logger log;
    private final Author author;
    private final String address;
    private final Set<String> changes = new LinkedHashSet<>();

    /// @param address that of the client
    public RequestChanges(Logger log, Author author, String address) {
        this.log = log;
        this.author = author;
        this.address = address;
    }

    @Override
    public synchronized void add(String action, String... fields) {
        if (log.isInfoEnabled()) {
            changes.add(action + ChangeLines.fields(fields));
        }
    }

    /// Writes the lines, unless the request has certainly had no effect.
    public synchronized void finish(@Nullable Throwable failure) {
        if (failure != null && NodeException.of(failure).code() != ErrorCode.OUTCOME_UNKNOWN) {
            return;
        }
        for (String change : changes) {
            String end = ChangeLines.fields("client", address, "outcome", failure == null ? "" : "unknown");
            log.info("change: {}{}{}", change, ChangeLines.author(author.name(), author.isVerified()), end);
        }
    }
}
