/// [Node] creates the components of all other packages, and passes each event to them. If a result of one component
/// concerns one in a later package, [Node] passes it on.
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.node;
