package dev.rumor.daemon;

import dev.rumor.node.NodeSettings;
import dev.rumor.security.NodeSecurity;
import dev.rumor.settings.Setting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Handles SIGHUP for a daemon: reads its credentials again, and names the settings that have changed since its
/// start. A running node cannot change its settings.
@NullMarked
final class DaemonReload {

    private static final List<Setting<?>> CREDENTIALS = List.of(
            NodeSettings.SECRET_FILE,
            NodeSettings.TLS_CERT,
            NodeSettings.TLS_KEY,
            NodeSettings.TLS_CA,
            NodeSettings.ACCESS_FILE);

    private final SettingFiles settings;
    private final Logger log;

    DaemonReload(SettingFiles settings, Logger log) {
        this.settings = settings;
        this.log = log;
    }

    synchronized void run(Optional<NodeSecurity> security) {
        if (security.isPresent()) {
            String files = CREDENTIALS.stream()
                    .flatMap(each -> settings.started().find(each).map(Object::toString).stream())
                    .collect(Collectors.joining(", "));
            log.info("SIGHUP: reading {}", files);
            security.get().refresh(log);
        } else {
            log.info("SIGHUP: this node has no secret, certificate or access file to read");
        }
        try {
            List<String> changed = settings.changes();
            if (changed.isEmpty()) {
                log.info("SIGHUP: no setting has changed");
            } else {
                log.warn("SIGHUP: these changed settings need a restart: {}", String.join(", ", changed));
            }
        } catch (IllegalArgumentException invalid) {
            log.warn("SIGHUP: {}; this node continues with its previous settings", invalid.getMessage());
        }
    }
}
