/// The jobs of `rumor apply`, as their node knows them. A job is a consumer of keys, and has the registry, the lists
/// and
/// the wait of [dev.rumor.broadcasts.consumers].
///
/// | Class | Purpose |
/// |---|---|
/// | `JobsFeature` | connects the parts to the node |
/// | `LocalJobs`, `LocalJob`, `JobProcesses` | the jobs of this node, the state of one, and its processes |
/// | `JobDescriptions` | makes an entry |
/// | `JobKeys` | compares the cursor of a job with the keys |
/// | `AwaitedKeys`, `JobKind` | the question about a change, and the answers |
/// | `ReportedRestarts` | lets rollouts allow for the reloads and turns of jobs |
///
/// All methods run on the event loop, unless they say otherwise.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.jobs;

import org.jspecify.annotations.NullMarked;
