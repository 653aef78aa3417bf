/// The jobs of `rumor apply`, as their node knows them. A job is a consumer of keys: it has a system entry, so all
/// members know that it exists. It has no file, because it repeats its last result for each connection.
///
/// | Class | Purpose |
/// |---|---|
/// | `JobsFeature` | connects the parts to the node |
/// | `LocalJobs`, `LocalJob` | the jobs of this node, and the state of one |
/// | `JobDescriptions`, `JobPublisher`, `JobRegistry` | make an entry, write it, and know those of all members |
/// | `JobKeys` | compares the cursor of a job with the keys |
/// | `ClusterJobs`, `JobWait`, `JobQuestion` | ask the members |
/// | `JobAnswers` | answers them |
/// | `ReportedRestarts` | lets rollouts allow for the reloads and turns of jobs |
///
/// All methods run on the event loop, unless they say otherwise.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.jobs;

import org.jspecify.annotations.NullMarked;
