package dev.rumor.client.security;

/// The signature with which an admin approves an eviction. All members can check it with their access files.
public final class Approval {

    /// Contains the origin and not only the name, so that an approval does not apply to a later member.
    public static byte[] statement(String cluster, String origin) {
        return Encoding.utf8("evict " + cluster + " " + origin);
    }

    public static byte[] sign(Token token, String cluster, String origin) {
        return token.key().prove(statement(cluster, origin)).encode();
    }

    private Approval() {}
}
