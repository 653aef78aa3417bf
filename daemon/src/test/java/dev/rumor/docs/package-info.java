/// Reads the documentation, so that tests can verify its links, commands and examples.
///
/// In a `console` block, lines that begin with `$ ` are commands, and the lines below a command are its output. Ids,
/// cursors, times and ports may differ, and a line `...` stands for any number of lines. `ExampleTerminals` describes
/// commands that keep running. The prompts of `production.md` and `monitoring.md` name hosts, as in `n1$ `;
/// `ProductionIT` runs each host in its own container.
///
/// A block with a path after its language, as in `js shop.mjs`, becomes that file. `sh` blocks run only in the README,
/// where each command except `mvn` must succeed.
package dev.rumor.docs;
