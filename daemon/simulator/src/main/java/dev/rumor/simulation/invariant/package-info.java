/// The guarantees of the protocol, checked after every event of a simulation ([InvariantChecker]). The tests of this
/// module add `ReceiptChecker`, and `LivenessCheck` for the time after all faults have been repaired.
package dev.rumor.simulation.invariant;
