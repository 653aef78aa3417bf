/// `trial fleet`: real members in network namespaces suffer faults, and the trial records which instances each member
/// lists as healthy. To add a row to the table, write its measurement and add a constant to `Row`.
package dev.rumor.trial.fleet;
