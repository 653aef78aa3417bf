/// Reads and writes Consul's text formats, without knowledge of keys or services.
///
/// | Class | Purpose |
/// |---|---|
/// | `JsonFields` | an object from a request or a file, read with Consul's rules |
/// | `HclReader`, `HclScanner` | read HCL into `JsonFields` |
/// | `JsonShape`, `ObjectShape` | describe a type once, for its output and for filters |
/// | `JsonBytes` | encodes a response within a size limit |
/// | `FilterParser`, `FilterTerm`, `BoundedRegex` | the parameter `filter` |
/// | `GoDuration`, `GoSyntax` | the literals of Go |
@NullMarked
package dev.rumor.consul.syntax;

import org.jspecify.annotations.NullMarked;
