/// `trial soak`: secured daemons run under churn until each store has reached its limit, and must then stop growing.
/// For a new cache or table, add its churn to `Churn` and a constant to `Limit`.
package dev.rumor.trial.soak;
