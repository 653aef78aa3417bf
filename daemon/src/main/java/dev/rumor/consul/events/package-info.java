/// Serves `/v1/event`. Each event is a broadcast record.
///
/// | Class | Purpose |
/// |---|---|
/// | `EventEndpoint` | the routes |
/// | `UserEvent` | one event and its encoding |
/// | `RecentEvents` | the latest events for this member |
@NullMarked
package dev.rumor.consul.events;

import org.jspecify.annotations.NullMarked;
