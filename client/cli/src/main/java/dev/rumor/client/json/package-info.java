/// The JSON form of the public values, which the commands print and the HTTP API returns.
///
/// This package is internal and can change in any release.
package dev.rumor.client.json;
