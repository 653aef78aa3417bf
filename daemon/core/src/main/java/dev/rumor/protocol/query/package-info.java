/// Asks all members a question, and collects their signed answers. The host runs these classes beside its node.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.protocol.query;

import org.jspecify.annotations.NullMarked;
