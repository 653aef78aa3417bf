/// Splits the bytes of a connection into frames, and checks their limits before decoding allocates memory.
///
/// | Class | Purpose |
/// |---|---|
/// | `Framing` | the prefaces, and the length before each frame |
/// | `Backpressure` | pauses the reading while too many bytes wait |
/// | `ProtobufCodec` | parses and writes one protobuf message |
/// | `FieldLimits` | how often a field can occur |
/// | `FieldChecks` | the ranges of numbers and texts |
/// | `MalformedException` | names the rule that the bytes violate |
///
/// This package is internal and can change in any release.
package dev.rumor.wire.frame;
