/// Carries the health of instances to other members while the record log cannot.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.protocol.health;

import org.jspecify.annotations.NullMarked;
