/// Converts Consul's definitions, from requests and from files, to those of Rumor.
///
/// | Class | Purpose |
/// |---|---|
/// | `DefinitionJson`, `CheckJson` | the services and checks of this member |
/// | `StatedCheckJson` | a check of an external node, which never runs |
/// | `AgentSettings` | the other names in the files of an agent |
@NullMarked
package dev.rumor.consul.definitions;

import org.jspecify.annotations.NullMarked;
