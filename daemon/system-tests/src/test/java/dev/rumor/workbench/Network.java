package dev.rumor.workbench;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/// Simulates the network of Maelstrom, including its blocking: each receiver takes the message with the earliest
/// delivery time from its queue and waits for this time. Meanwhile it receives no other messages, not even
/// requests of clients. A partition drops a message when the receiver takes it from the queue, not at the
/// delivery time.
///
/// Unlike Maelstrom, this network can also lose and duplicate messages.
final class Network {

    enum Latency {
        CONSTANT,
        UNIFORM,
        EXPONENTIAL;

        /// Whole milliseconds, because Maelstrom truncates them.
        long sample(int mean, RandomGenerator random) {
            return switch (this) {
                case CONSTANT -> mean;
                case UNIFORM -> (long) (random.nextDouble() * 2 * mean);
                case EXPONENTIAL -> (long) (random.nextExponential() * mean);
            };
        }
    }

    private record Delivery(MaelstromMessage message, long id, long time) {}

    private final Scheduler scheduler;
    private final WorkbenchSettings settings;
    private final RandomGenerator random;
    private final Map<String, Mailbox> mailboxes = new HashMap<>();
    private NetworkPartition partition;
    private long nextId;
    private long sentByServers;
    private long dropped;

    Network(Scheduler scheduler, WorkbenchSettings settings, RandomGenerator random) {
        this.scheduler = scheduler;
        this.settings = settings;
        this.random = random;
    }

    /// @param number the index of a node, or -1 for a client
    /// @param receiver receives each message with the number that Maelstrom assigned to it
    void join(String name, int number, BiConsumer<MaelstromMessage, Long> receiver) {
        mailboxes.put(name, new Mailbox(number, receiver));
    }

    void leave(String name) {
        mailboxes.remove(name);
    }

    void partition(NetworkPartition newPartition) {
        partition = newPartition;
    }

    void heal() {
        partition = null;
    }

    /// The number of messages between nodes, including lost ones. Duplicates that the network creates are not
    /// counted.
    long sentByServers() {
        return sentByServers;
    }

    /// The number of messages that were dropped by partitions or loss.
    long dropped() {
        return dropped;
    }

    void send(MaelstromMessage message) throws MaelstromMessage.InvalidMessageException {
        Mailbox from = mailboxOf(message.src());
        Mailbox to = mailboxOf(message.dest());
        long id = nextId++;
        if (message.involvesClient()) {
            to.enqueue(from, new Delivery(message, id, scheduler.now()));
            return;
        }
        sentByServers++;
        if (random.nextDouble() * 100 < settings.lossPercent) {
            dropped++;
            return;
        }
        to.enqueue(from, new Delivery(message, id, randomTime()));
        if (random.nextDouble() * 100 < settings.duplicationPercent) {
            to.enqueue(from, new Delivery(message, id, randomTime()));
        }
    }

    private long randomTime() {
        return scheduler.now() + settings.latencyDist.sample(settings.latencyMillis, random) * 1_000_000;
    }

    private Mailbox mailboxOf(String name) throws MaelstromMessage.InvalidMessageException {
        Mailbox mailbox = mailboxes.get(name);
        if (mailbox == null) {
            throw new MaelstromMessage.InvalidMessageException("unknown node or client '" + name + "'");
        }
        return mailbox;
    }

    private final class Mailbox {
        private record QueuedDelivery(Mailbox from, Delivery delivery) {}

        private final int number;
        private final BiConsumer<MaelstromMessage, Long> receiver;
        private final PriorityQueue<QueuedDelivery> queue = new PriorityQueue<>(
                Comparator.<QueuedDelivery>comparingLong(each -> each.delivery().time())
                        .thenComparingLong(each -> each.delivery().id()));
        private boolean isBusy;

        Mailbox(int number, BiConsumer<MaelstromMessage, Long> receiver) {
            this.number = number;
            this.receiver = receiver;
        }

        void enqueue(Mailbox from, Delivery delivery) {
            queue.add(new QueuedDelivery(from, delivery));
            if (!isBusy) {
                takeNext();
            }
        }

        private void takeNext() {
            while (!isBusy && !queue.isEmpty()) {
                QueuedDelivery next = queue.remove();
                if (isBlockedByPartition(next)) {
                    dropped++;
                } else {
                    isBusy = settings.blocking;
                    scheduler.at(next.delivery().time(), () -> deliver(next.delivery()));
                }
            }
        }

        private void deliver(Delivery delivery) {
            isBusy = false;
            receiver.accept(delivery.message(), delivery.id());
            takeNext();
        }

        private boolean isBlockedByPartition(QueuedDelivery next) {
            return partition != null
                    && !next.delivery().message().involvesClient()
                    && partition.isBlocked(next.from().number, number);
        }
    }
}
