package dev.rumor.trial.micro;

import dev.rumor.bench.Environment;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "micro", description = "Measure the code that runs for each record, with JMH.")
public final class MicroTrial implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "PATTERN", description = "Selects benchmarks by name (all).")
    private String pattern = ".*";

    @Override
    public Integer call() throws RunnerException {
        System.out.println(Environment.current().machine());
        new Runner(new OptionsBuilder().include(pattern).shouldFailOnError(true).build()).run();
        return 0;
    }
}
