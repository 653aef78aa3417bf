package dev.rumor.protocol.presence;

import dev.rumor.protocol.cluster.Details;
import org.jspecify.annotations.NullMarked;

/// How the entry of this node in the member list expresses its details. [Presence] chooses between [#CURRENT] and
/// [LegacyEntryFormat].
@NullMarked
interface EntryFormat {

    EntryFormat CURRENT = new EntryFormat() {
        @Override
        public Details details(Details all) {
            return all;
        }

        @Override
        public String software(String release, Details all) {
            return release;
        }
    };

    /// The value of [Member#details].
    Details details(Details all);

    /// The value of [Member#software].
    String software(String release, Details all);
}
