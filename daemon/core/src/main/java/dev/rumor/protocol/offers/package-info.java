/// Lets each member get one copy of a fact that many peers have. A peer offers only the id of the fact, and [Requests]
/// asks one of these peers for it (Leitão et al., "Epidemic Broadcast Trees", 2007). The entries of the member list
/// and the reports of the failure detector use this.
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.offers;
