/// Tests nodes like Maelstrom, but without Maelstrom. The workbench runs nodes as processes or inside this
/// process, simulates the network between them, and checks their replies with the rules of Maelstrom. See
/// `docs/internals/maelstrom.md`.
package dev.rumor.workbench;
