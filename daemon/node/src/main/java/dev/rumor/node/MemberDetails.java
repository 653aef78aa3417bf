package dev.rumor.node;

import dev.rumor.client.security.Encoding;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.wire.frame.MalformedException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The [Details] that follow from the settings of a node.
@NullMarked
final class MemberDetails {

    private MemberDetails() {}

    static Map<String, String> of(NodeConfig config) {
        Map<String, String> details = new TreeMap<>();
        if (config.get(NodeSettings.TRANSIENT)) {
            details.put(Details.TRANSIENT, "true");
        }
        if (!config.zone().isEmpty()) {
            details.put(Details.ZONE, zone(config.zone()));
        }
        return details;
    }

    /// A tag can be longer than a detail, and can contain characters that peers refuse in a detail. Zones are only
    /// compared, so a hash can stand for such a value.
    private static String zone(String tag) {
        boolean isValidDetail = (Details.ZONE + "=" + tag).length() <= Details.MAX_PAIR_CHARACTERS
                && MalformedException.isPrintable(tag);
        return isValidDetail ? tag : "#" + Encoding.text(Encoding.hash("zone", Encoding.utf8(tag)));
    }
}
