/// The content of the questions that a node asks other members, and of their answers. The protocol carries it as bytes.
///
/// | Class | Purpose |
/// |---|---|
/// | `DoctorCodec` | the state of a member, for `doctor` |
/// | `UsageCodec` | the users of keys |
/// | `ForgetCodec` | the order to forget a reader |
/// | `DeployQueueCodec` | whether a deployment is the first in the deploy queue |
/// | `ConsumerCodec` | the states and the results of consumers |
/// | `JobCodec` | the states and the results of jobs |
///
/// This package is internal and can change in any release.
package dev.rumor.wire.questions;
