package dev.rumor.protocol.transfer;

import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Statements;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.receipts.ReceiptTracker;
import dev.rumor.protocol.routing.Relay;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Uses the statements that have arrived through the [Relay], and answers their queries.
@NullMarked
public record RelayedStatements(Logs logs, Relay relay, ReceiptTracker receipts, Fetcher fetcher) {

    public void received(Link link, Message.Relayed message) {
        if (!relay.receive(link, message)) {
            return;
        }
        Statements statements = message.statements();
        statements.receipts().forEach(each -> fetcher.described(link, each));
        statements
                .trimmed()
                .forEach(each -> fetcher.trimmed(link, message.from().name(), each));
        receipts.receivedRelayed(link, statements);
        relay.send(
                List.of(message.from()),
                new Statements(
                        receipts.ownReceipts(statements.queried()),
                        receipts.ownCommits(statements.queried()),
                        List.of(),
                        List.of(),
                        trimmed(statements.queried())));
    }

    private List<Message.Trimmed> trimmed(List<Origin> origins) {
        return origins.stream()
                .map(logs::get)
                .filter(log -> log != null && log.begin().number() > 0)
                .map(log -> new Message.Trimmed(log.origin(), log.begin().number()))
                .toList();
    }
}
