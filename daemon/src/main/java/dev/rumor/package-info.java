/// [Main] starts the program `rumor`.
///
/// Four packages assemble the program from the node and the front ends. Each uses only the earlier ones.
///
/// | Package | Purpose |
/// |---|---|
/// | `program` | the settings and the log of the process |
/// | `servicefiles` | reads the directory of service files |
/// | `daemon` | runs a node with its front ends |
/// | `commands` | the commands that need more than a client |
package dev.rumor;
