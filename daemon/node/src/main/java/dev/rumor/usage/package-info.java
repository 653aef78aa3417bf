/// Notes which clients of this member use which keys, and asks the other members for theirs.
@NullMarked
package dev.rumor.usage;

import org.jspecify.annotations.NullMarked;
