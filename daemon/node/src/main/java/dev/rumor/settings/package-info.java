/// Defines settings and reads their values from the command line, the environment and files.
///
/// [Setting] is the definition of one setting. The settings of a node are defined in
/// `dev.rumor.node.NodeSettings`, those of the program in `dev.rumor.program.ProgramSettings`.
///
/// This package is internal and can change in any release.
package dev.rumor.settings;
