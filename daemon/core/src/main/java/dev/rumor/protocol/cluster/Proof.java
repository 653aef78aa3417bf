package dev.rumor.protocol.cluster;

/// Authenticates an entry of the member list. All values are in Base64, and empty without security.
///
/// @param key the public key of the origin, which verifies its entries and its runs
/// @param admission shows that the certificate authority has given the name of the origin to the owner of the key
/// @param signature covers the entry
public record Proof(String key, String admission, String signature) {

    public static final Proof NONE = new Proof("", "", "");

    public Proof withSignature(String newSignature) {
        return new Proof(key, admission, newSignature);
    }

    public boolean isEmpty() {
        return key.isEmpty() && admission.isEmpty() && signature.isEmpty();
    }

    @Override
    public String toString() {
        return key.isEmpty() ? "none" : key;
    }
}
