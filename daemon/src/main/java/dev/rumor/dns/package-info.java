/// The DNS front end: answers queries for services and members from the catalogue of the node.
///
/// DNS has one event loop, and `HostCache` resolves host names on other threads. `WildcardDatagrams` calls `recvmsg`
/// and `sendmsg` through the foreign function API to set the source address of a reply.
@NullMarked
package dev.rumor.dns;

import org.jspecify.annotations.NullMarked;
