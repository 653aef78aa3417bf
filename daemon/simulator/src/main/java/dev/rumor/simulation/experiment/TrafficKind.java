package dev.rumor.simulation.experiment;

import dev.rumor.protocol.message.Message;

/// The purpose of a message between nodes. The names appear in the output of `rumor simulate`.
public enum TrafficKind {
    /// New records, which nodes send without a request.
    PUSH,
    /// Requests for missing records, and the requested records.
    REPAIR,
    /// Comparisons of the stored records and of the member lists.
    GOSSIP,
    /// Reports of the records that members have stored.
    RECEIPTS,
    /// Membership and connections.
    MEMBERS;

    /// @param wasRequested whether the receiver has requested the records
    static TrafficKind of(Message message, boolean wasRequested) {
        return switch (message) {
            case Message.Runs _ -> wasRequested ? REPAIR : PUSH;
            case Message.Fetch _, Message.Unavailable _, Message.StateSync _ -> REPAIR;
            case Message.Digest _,
                    Message.Vector _,
                    Message.History _,
                    Message.Summary _,
                    Message.InTransit _,
                    Message.Query _,
                    Message.QueryAnswer _,
                    Message.AccessSync _ -> GOSSIP;
            case Message.Receipts _,
                    Message.Commits _,
                    Message.StatusQuery _,
                    Message.StatusAnswer _,
                    Message.Relayed _,
                    Message.Checkpoint _,
                    Message.CheckpointReceipts _ -> RECEIPTS;
            case Message.Attach _,
                    Message.Subscribe _,
                    Message.DirectoryQuery _,
                    Message.DirectoryStatus _,
                    Message.Claim _,
                    Message.Hello _,
                    Message.Refusal _,
                    Message.Heartbeat _,
                    Message.Reports _,
                    Message.ReportIds _,
                    Message.EntryIds _,
                    Message.Ping _,
                    Message.Pong _,
                    Message.Entries _ -> MEMBERS;
        };
    }
}
