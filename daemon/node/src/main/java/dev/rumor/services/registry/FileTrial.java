package dev.rumor.services.registry;

import dev.rumor.api.NodeException;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.Rights;
import java.net.InetSocketAddress;
import java.util.List;

/// Applies the rules of a node to the definitions of service files. It stores nothing and runs no check. It allows
/// scripts and all networks, because settings can allow them.
public final class FileTrial {

    private final TargetPolicy policy =
            new TargetPolicy(List.of(IpNetwork.parse("0.0.0.0/0"), IpNetwork.parse("::/0")), true);

    public FileTrial(List<InetSocketAddress> ownPorts) {
        ownPorts.forEach(policy::declareOwnPort);
    }

    /// @throws IllegalArgumentException with the reason if a node without other definitions would refuse these
    public void verify(List<ServiceDefinition> services, List<CheckDefinition> checks) {
        try {
            new RegistrationEditor(new Registrations().draft(), Rights.ALL, policy)
                    .replaceFromFiles(services, checks, _ -> false, _ -> false);
        } catch (NodeException refused) {
            throw new IllegalArgumentException(refused.getMessage(), refused);
        }
    }
}
