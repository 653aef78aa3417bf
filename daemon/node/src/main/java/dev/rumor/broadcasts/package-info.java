/// The broadcasts of a node. [dev.rumor.broadcasts.consumers] remembers which named readers have handled them.
///
/// [dev.rumor.host.records] writes and reads the records themselves. It belongs to the host, because the keys are
/// records too, and the consumers need the keys.
///
/// This package is internal and can change in any release.
package dev.rumor.broadcasts;
