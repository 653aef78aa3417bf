package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.bench.Processes;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Three daemons with a secret, on disk. Their data and their logs are in the directory of the processes.
@NullMarked
public record SecuredDaemons(AdminFiles files, List<Processes.Daemon> all) {

    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    /// Returns when each daemon has three active members.
    ///
    /// @param extraSettings for example `http`
    public static SecuredDaemons start(Processes processes, Map<String, String> extraSettings) throws IOException {
        AdminFiles files = AdminFiles.create(processes.directory());
        Map<String, String> settings = new HashMap<>(files.settings());
        settings.put("listen", "127.0.0.1:0");
        settings.putAll(extraSettings);
        List<Processes.Daemon> all = new ArrayList<>();
        for (String name : NAMES) {
            settings.put("name", name);
            settings.put("data-dir", processes.directory().resolve(name).toString());
            all.add(processes.startDaemon(settings));
            settings.putIfAbsent("seeds", all.getFirst().address().toString());
        }
        SecuredDaemons daemons = new SecuredDaemons(files, List.copyOf(all));
        all.forEach(daemons::awaitMembers);
        return daemons;
    }

    private void awaitMembers(Processes.Daemon daemon) {
        try (RumorClient client = connect(daemon)) {
            await("three active members")
                    .until(() -> client.members().stream()
                                    .filter(each -> each.state().equals("active"))
                                    .count()
                            == NAMES.size());
        }
    }

    /// As the admin, with TLS.
    public RumorClient connect(Processes.Daemon daemon) {
        return RumorClient.connect(
                daemon.address(), new ConnectOptions(TestTimeout.LIMIT, Credentials.token(files.token())));
    }
}
