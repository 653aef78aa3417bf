/// How members use keys.
/// This package is internal and can change in any release.
package dev.rumor.state.usage;
