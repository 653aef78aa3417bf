/// The only way into a running node. The client protocol, HTTP and the embedded node translate their requests into
/// calls of a [dev.rumor.api.Session], which checks rights and limits, sets deadlines, and fails with an
/// [dev.rumor.client.ErrorCode].
///
/// No method blocks, and any thread can call any method. A future can complete on the calling thread or on a thread
/// of the node, so functions that are added to it must not block.
///
/// [dev.rumor.api.BackgroundWriter] is here only because all features and front ends can use this package.
///
/// This package is internal and can change in any release.
/// Applications use [dev.rumor.node.Rumor] or [dev.rumor.client.RumorClient].
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.api;

import org.jspecify.annotations.NullMarked;
