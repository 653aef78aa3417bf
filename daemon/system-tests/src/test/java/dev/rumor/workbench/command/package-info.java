/// The command line of the workbench, and nodes that run as processes.
package dev.rumor.workbench.command;
