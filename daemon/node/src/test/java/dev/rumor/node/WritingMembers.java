package dev.rumor.node;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.Writes;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.RegistrationCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Like [ShortLivedWriters], but the writers `job-0`, `job-1` and so on are still members, and each has an instance
/// of the service `web`. They have no addresses, so the node connects to none of them.
public final class WritingMembers {

    private WritingMembers() {}

    public static void create(Path path, int members) throws IOException {
        Registration web = new Registration(ServiceDefinition.of("web", 80), false, Map.of(), List.of());
        byte[] value = RegistrationCodec.encode(web, bytes -> bytes);
        ShortLivedWriters.create(path, members, (store, origin, millis) -> {
            String key = SystemKeys.ownedBy(origin.name(), "services/web");
            Change instance = new Change(key, value, Lifetime.WHILE_UP, new Writes(0, List.of()));
            ShortLivedWriters.append(store, origin, millis, List.of(instance));
            store.saveEntry(new Member(origin, millis, true, millis, false, List.of(), Version.TEXT));
        });
    }
}
