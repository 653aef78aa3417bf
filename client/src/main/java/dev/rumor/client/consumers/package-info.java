/// The parts of consumers and jobs that the client, the commands and the node share: their processes, reports and
/// acknowledgements, and the threads that call an application.
///
/// This package is internal and can change in any release.
package dev.rumor.client.consumers;
