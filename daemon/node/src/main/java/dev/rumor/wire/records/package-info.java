/// The bytes of records and of positions in the logs. The origin encodes a run once, and all members store and send the
/// same bytes.
///
/// | Class | Purpose |
/// |---|---|
/// | `RunCodec` | a run with its hash |
/// | `RecordCodec`, `StoredRecord` | one record |
/// | `RecordScanner` | reads the records of a run without protobuf objects |
/// | `OriginCodec`, `CursorCodec` | origins and cursors as text |
/// | `Format1Cursor`, `Format1Stream` | the cursors and records of release 0.1 |
///
/// This package is internal and can change in any release.
package dev.rumor.wire.records;
