/// Serves `/v1/agent` and `/v1/status`: this member as a Consul agent.
///
/// | Class | Purpose |
/// |---|---|
/// | `AgentReads`, `AgentService`, `AgentHealth` | read its instances and checks |
/// | `AgentWrites` | changes them |
/// | `MemberRoutes` | describes the members |
/// | `AgentCommands`, `AgentMetrics` | reload, leave, and metrics |
/// | `AgentHost` | the parts of the daemon that these routes need |
@NullMarked
package dev.rumor.consul.agent;

import org.jspecify.annotations.NullMarked;
