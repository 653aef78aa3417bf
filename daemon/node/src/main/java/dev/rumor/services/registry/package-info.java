/// The registrations of this member. Each instance is one system entry with the states of its checks, and every map
/// accepts this entry only from its owner.
///
/// | Class | Purpose |
/// |---|---|
/// | `Registrations`, `RegistrationEditor` | the registrations, and the rules for changing a draft of them |
/// | `RegistrationStore`, `CheckCipher` | keep them in the map, with encrypted definitions of checks |
/// | `ConfiguredEntries`, `FileTrial` | publish tags and service files; test files without a node |
/// | `TargetPolicy`, `IpNetwork` | the addresses and scripts that checks may use |
/// | `NoticeItems` | converts between stored states and a `HealthNotice` |
/// | `BackgroundWrite`, `Timers`, `WaitingRequests` | repeat writes, and limit those that wait |
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.services.registry;

import org.jspecify.annotations.NullMarked;
