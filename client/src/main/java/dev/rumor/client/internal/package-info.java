/// Gives the commands and the node what the public package hides from applications: the constructors of results, and
/// the requests of sidecars.
///
/// This package is internal and can change in any release.
package dev.rumor.client.internal;
