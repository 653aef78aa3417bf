/// Decodes the requests of client.proto and encodes the replies.
///
/// | Class | Purpose |
/// |---|---|
/// | `ClientCodec` | the entry point |
/// | `ClientOperation` | defines a simple request: decoding, call of the session, encoding, limits and labels |
/// | `ClusterOperations`, `KeyOperations` and the other `…Operations` | the definitions |
/// | `ClientOperations` | finds the operation for a request |
/// | `Request`, `Reply` | the decoded frames |
/// | `ServiceCodec`, `WatchCodec` | decode requests that are no operations |
/// | `FrameLabels` | the labels of the frames in the metrics |
///
/// ## How to add an operation
///
/// 1. Add the request and the reply to client.proto.
/// 2. Add a method to `Session`, and implement it in `ClientSession`, with the check of the rights. If it reads the
///    state of the node, use or extend `NodeView`.
/// 3. Add a `ClientOperation` to one of the classes with definitions, and to its list `ALL`. Give each repeated field
///    of the request a limit.
/// 4. Add its labels to `ClientOperationsTest`, a reply to `ReplyTest`, and its name to the list of supported requests
///    in `ClientCodecTest`. A new type of arguments needs a case in `RequestRoundTrip`.
/// 5. Offer it in `RumorClient`, and as needed in `Rumor`, a command and an HTTP route. Public types, protobuf and JSON
///    are separate promises, so none is generated from another.
///
/// Streams, writes with ordered replies, and requests that use the state of their connection (`versions`, `get`) are no
/// operations. They have records in `Request` and `Reply`, labels in `FrameLabels`, and cases in `ClientCodec` and
/// `ClientHandler`.
///
/// This package is internal and can change in any release.
package dev.rumor.wire.clients;
