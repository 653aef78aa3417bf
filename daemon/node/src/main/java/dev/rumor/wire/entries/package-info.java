/// The bytes of services, checks and consumers. Stored entries have other field numbers and defaults than the client
/// protocol, so each has its own mapping. `ServiceFieldsTest` fails if a mapping omits a field.
///
/// | Class | Purpose |
/// |---|---|
/// | `Registration`, `RegistrationCodec` | the system entry of an instance or a member, with its checks |
/// | `ExternalEntry` | the system entry of a host without a daemon |
/// | `CheckEvidence` | the state of the checks that a node keeps across a restart |
/// | `ConsumerEntry` | the system entry of a consumer |
/// | `SavedConsumer`, `SavedProgress` | the file of a consumer |
/// | `GrpcHealthCodec` | the request and the response of a gRPC check |
///
/// This package is internal and can change in any release.
package dev.rumor.wire.entries;
