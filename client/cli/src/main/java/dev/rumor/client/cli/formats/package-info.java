/// The text forms of keys: the inputs of `import` and `deploy`, the lines of `export`, and diffs.
///
/// This package is internal and can change in any release.
package dev.rumor.client.cli.formats;
