package dev.rumor.simulation.detection;

import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;

/// Records which hosts have received messages from which others, by their numbers. A node can know nothing about a
/// member beyond these contacts.
final class Contacts {

    /// The time limits of the checks include delays up to this length.
    private static final long USUAL_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

    private final int hosts;
    private final long windowNanos;

    /// The time of the last contact, by sender and receiver.
    private final long[][] lastAt;

    /// The hosts whose messages wait at each paused host.
    private final BitSet[] waiting;

    /// By how much the news of each host can be outdated, because messages to it were delayed, and until when.
    private final long[] delayNanos;

    private final long[] delayedUntil;

    /// @param window how long a contact counts
    Contacts(int hosts, Duration window) {
        this.hosts = hosts;
        this.windowNanos = window.toNanos();
        this.lastAt = new long[hosts][hosts];
        this.waiting = new BitSet[hosts];
        this.delayNanos = new long[hosts];
        this.delayedUntil = new long[hosts];
        for (int k = 0; k < hosts; k++) {
            Arrays.fill(lastAt[k], Long.MIN_VALUE);
            waiting[k] = new BitSet();
        }
    }

    /// A late message counts for both directions, because both can have worked when it was sent.
    void received(int from, int to, long nanos, boolean canAnswer, long now) {
        lastAt[from][to] = now;
        if (canAnswer || nanos > USUAL_DELAY_NANOS) {
            lastAt[to][from] = now;
        }
        addDelay(to, nanos, now);
    }

    void arrivedDuringPause(int from, int to, long nanos, long now) {
        waiting[to].set(from);
        addDelay(to, nanos, now);
    }

    void resumed(int host, long pauseNanos, long now) {
        waiting[host].stream().forEach(from -> received(from, host, pauseNanos, true, now));
        waiting[host].clear();
        addDelay(host, pauseNanos, now);
    }

    private void addDelay(int host, long nanos, long now) {
        if (nanos > USUAL_DELAY_NANOS) {
            delayNanos[host] = Math.max(currentDelay(host, now), nanos);
            delayedUntil[host] = Math.max(delayedUntil[host], now + windowNanos + nanos);
        }
    }

    private long currentDelay(int host, long now) {
        return now < delayedUntil[host] ? delayNanos[host] : 0;
    }

    /// Returns for each host the hosts with which it can have exchanged news in both directions within the window,
    /// over any chain of contacts.
    BitSet[] findPartners(long now) {
        BitSet[] partners = new BitSet[hosts];
        for (int host = 0; host < hosts; host++) {
            if (partners[host] == null) {
                BitSet group = findGroup(host, now - windowNanos);
                BitSet extended = addEarlierContacts(group, now);
                group.stream().forEach(member -> partners[member] = extended);
            }
        }
        return partners;
    }

    /// A delayed message can carry the news of a contact that has ended before the window.
    private BitSet addEarlierContacts(BitSet group, long now) {
        long delay = group.stream().mapToLong(host -> currentDelay(host, now)).sum();
        BitSet extended = delay == 0 ? group : findGroup(group.nextSetBit(0), now - windowNanos - delay);
        return extended.equals(group) ? group : addEarlierContacts(extended, now);
    }

    private BitSet findGroup(int host, long since) {
        BitSet senders = new BitSet();
        BitSet receivers = new BitSet();
        follow(host, since, false, senders);
        follow(host, since, true, receivers);
        senders.and(receivers);
        return senders;
    }

    private void follow(int host, long since, boolean isForward, BitSet found) {
        found.set(host);
        for (int next = found.nextClearBit(0); next < hosts; next = found.nextClearBit(next + 1)) {
            if ((isForward ? lastAt[host][next] : lastAt[next][host]) >= since) {
                follow(next, since, isForward, found);
            }
        }
    }
}
