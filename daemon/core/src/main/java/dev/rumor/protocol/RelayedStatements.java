package dev.rumor.protocol;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Receipt;
import dev.rumor.protocol.message.Message.Statements;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Uses the statements that have arrived through the [Relay], and answers their queries.
@NullMarked
record RelayedStatements(
        Logs logs,
        Relay relay,
        ReceiptCollector receipts,
        ReceiptSender sender,
        CommitAnnouncer announcer,
        Fetcher fetcher) {

    void received(Link link, Message.Relayed message) {
        if (!relay.receive(link, message)) {
            return;
        }
        Statements statements = message.statements();
        statements.receipts().forEach(each -> fetcher.described(link, each));
        statements
                .trimmed()
                .forEach(each -> fetcher.trimmed(link, message.from().name(), each));
        receipts.received(
                link, statements.receipts().stream().filter(this::counts).toList());
        receipts.receivedCommits(statements.commits());
        relay.send(
                List.of(message.from()),
                new Statements(
                        sender.ownReceipts(statements.queried()),
                        announcer.ownCommits(statements.queried()),
                        List.of(),
                        List.of(),
                        trimmed(statements.queried())));
    }

    private List<Message.Trimmed> trimmed(List<Origin> origins) {
        return origins.stream()
                .map(logs::get)
                .filter(log -> log != null && log.positions.begin().number() > 0)
                .map(log ->
                        new Message.Trimmed(log.origin, log.positions.begin().number()))
                .toList();
    }

    /// An origin that has a detour collects the receipts for its log itself.
    private boolean counts(Receipt receipt) {
        return receipt.upTo().number() > 0
                && logs.get(receipt.origin()) != null
                && !receipt.member().equals(receipt.origin());
    }
}
