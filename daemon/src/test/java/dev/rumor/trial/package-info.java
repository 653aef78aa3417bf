/// Long tests and measurements of the whole program. `daemon/src/test/trial` starts them. `BitFlipTrialIT`,
/// `DurabilityTrialIT` and `HistoryTrialIT` run short versions of four trials.
package dev.rumor.trial;
