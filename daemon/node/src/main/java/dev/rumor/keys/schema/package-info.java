/// Checks values against the rules of `rumor schema`. Only the node that writes a value checks it, so a rule never
/// makes two maps differ. The parsers and the validator are loaded when the first value needs them.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.keys.schema;

import org.jspecify.annotations.NullMarked;
