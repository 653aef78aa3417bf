package dev.rumor.client.cli;

import dev.rumor.client.JobStatus;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Table;
import dev.rumor.client.shared.ReaderText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Prints which change each job has installed. Hosts that do not differ share a line.
@NullMarked
final class JobPrinter {

    /// @param installed the id of the change
    private record Line(String job, String installed, String state) {}

    private JobPrinter() {}

    static void print(List<JobStatus> jobs, Output out) {
        if (jobs.isEmpty()) {
            return;
        }
        Table table = new Table().row("JOB", "HOSTS", "INSTALLED", "MESSAGE", "STATE");
        jobs.stream()
                .collect(Collectors.groupingBy(JobPrinter::line, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .sorted(Comparator.comparing((Map.Entry<Line, List<JobStatus>> each) ->
                                each.getKey().job())
                        .thenComparing(each -> -each.getValue().size()))
                .forEach(each -> addRow(table, each.getKey(), each.getValue()));
        table.print(out);
    }

    private static Line line(JobStatus job) {
        String installed = job.installed()
                .map(change -> change.id() + (change.isStaged() ? " (staged)" : ""))
                .orElse("unknown");
        return new Line(job.name(), installed, job.description());
    }

    /// A host can have lost the message of a change that the others still know.
    private static void addRow(Table table, Line line, List<JobStatus> jobs) {
        String message = jobs.stream()
                .flatMap(job -> job.installed().stream())
                .flatMap(change -> change.message().lines())
                .findFirst()
                .orElse("");
        List<String> hosts = jobs.stream().map(JobStatus::host).distinct().toList();
        table.row(line.job(), ReaderText.abridge(hosts), line.installed(), message, line.state());
    }
}
