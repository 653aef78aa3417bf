/// The connections to other nodes. Their messages become events of the node.
///
/// | Class | Purpose |
/// |---|---|
/// | `PeerManager` | the entry point: opens and closes connections, and reports to its `PeerHost` |
/// | `PeerConnection`, `PeerConnections` | the open connections, and the sending of messages |
/// | `PeerHandler` | decodes the frames of one peer |
/// | `PeerDialer`, `DialQueue`, `BusyAddresses` | decide when to connect to which address |
/// | `SecureDial` | authenticates a dialled connection on the other event loop |
/// | `NameResolver`, `Ipv6Zones` | host names and addresses |
/// | `StrangerCheck`, `RestoreCheck` | keep separate clusters apart |
/// | `AddressCheck`, `AddressProbe` | test advertised addresses |
/// | `SeedVisitors` | limits the visitors of a seed |
/// | `NodeSignatures` | signs and verifies statements and runs |
/// | `CrossZoneBytes` | counts the traffic between zones |
///
/// This package is internal and can change in any release.
package dev.rumor.tcp.peers;
