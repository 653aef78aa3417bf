/// A node that runs inside a Java program. [Rumor] starts it, and [NodeSettings] defines its settings.
/// `NodeAssembly` creates its features.
///
/// This package is internal and can change in any release, except for the types in `docs/reference/java.md`.
package dev.rumor.node;
