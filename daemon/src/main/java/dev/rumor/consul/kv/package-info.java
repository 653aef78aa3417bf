/// Serves `/v1/kv` and `/v1/txn`.
///
/// | Class | Purpose |
/// |---|---|
/// | `KvEndpoint` | the routes and the writes |
/// | `KeyQuery` | one read |
/// | `Transaction`, `KeyOperation` | evaluate operations on the keys of one moment |
/// | `NumberedKeys`, `KeyPair` | keys with their indexes |
@NullMarked
package dev.rumor.consul.kv;

import org.jspecify.annotations.NullMarked;
