/// Long tests and measurements of the whole program. `daemon/system-tests/trial` starts them. `BitFlipTrialIT`,
/// `DurabilityTrialIT`, `HistoryTrialIT` and `FleetIT` run short versions of five trials.
package dev.rumor.trial;
