package dev.rumor.trial.broadcasts;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;

/// The publisher and the two subscribers of one measurement.
abstract class Clients {

    final Deliveries deliveries;
    final List<AutoCloseable> open = new ArrayList<>();
    final Queue<Future<?>> unconfirmed = new ArrayDeque<>();

    Clients(Deliveries deliveries) {
        this.deliveries = deliveries;
    }

    /// Sends one request. Blocks only while too many requests are open.
    abstract void send() throws Exception;

    /// Waits for all acknowledgements, and fails if a request has failed.
    void confirm() throws Exception {
        while (!unconfirmed.isEmpty()) {
            unconfirmed.remove().get();
        }
    }

    /// Sends one record in the way of a program that waits for it.
    void sendAndConfirm() throws Exception {
        send();
        confirm();
    }

    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }
}
