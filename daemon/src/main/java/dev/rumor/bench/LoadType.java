package dev.rumor.bench;

import dev.rumor.client.Labelled;

/// The load during a measurement.
public enum LoadType implements Labelled {
    /// Records at a fixed rate, each from a random member.
    PACED("netty", "BARE NETTY"),
    /// A cluster without new records.
    QUIET("netty", "BARE NETTY"),
    /// Records as fast as the cluster delivers them.
    FLOOD("netty", "BARE NETTY"),
    /// A new member fetches many records, while the others broadcast at the fixed rate.
    CATCH_UP("netty", "BARE NETTY"),
    /// Changes of keys at the same fixed rate, compared with broadcasts in the same cluster.
    KEYS("broadcast", "BROADCAST"),
    /// A daemon without records, and commands of a client.
    IDLE("empty_jvm", "EMPTY JVM"),
    /// `GET` and `PUT` of keys over HTTP, as fast as a daemon answers.
    HTTP("netty", "BARE NETTY");

    /// The key in JSON of the program that Rumor is compared with.
    final String referenceKey;

    /// The name of this program in the table.
    final String reference;

    LoadType(String referenceKey, String reference) {
        this.referenceKey = referenceKey;
        this.reference = reference;
    }

    public String option() {
        return label().replace('_', '-');
    }
}
