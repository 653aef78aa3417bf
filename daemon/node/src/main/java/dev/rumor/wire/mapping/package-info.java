/// The node's side of the client protocol: it decodes requests and encodes replies. `RumorClient` does not use it.
/// The other side is in the classes `*Messages` of [dev.rumor.client], which are not public.
///
/// This package is internal and can change in any release.
package dev.rumor.wire.mapping;
