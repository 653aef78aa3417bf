/// Asks all members a question, and collects their signed answers. The host runs these classes beside its node.
@NullMarked
package dev.rumor.protocol.query;

import org.jspecify.annotations.NullMarked;
