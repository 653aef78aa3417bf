/// `trial history`: clients use the keys of real daemons during faults, and a checker compares their answers with
/// the promises of the documentation.
package dev.rumor.trial.history;
