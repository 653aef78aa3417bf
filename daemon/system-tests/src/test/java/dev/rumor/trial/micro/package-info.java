/// `trial micro`: JMH benchmarks of the code that runs for each record.
package dev.rumor.trial.micro;
