package dev.rumor.trial.fleet;

import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Decides which clusters run when. The clusters of five hosts run each row at the same time, so that they see the same
/// machine. A fleet runs alone.
///
/// @param programs of each variant that is measured
record Schedule(Map<Variant, Path> programs, Effort effort, Path logs, PrintWriter out) {

    private interface Step {
        void run(ClusterRun cluster) throws InterruptedException;
    }

    void run(List<Row> rows, Table table) throws IOException, InterruptedException, ExecutionException {
        run(Layout.FIVE_HOSTS, List.copyOf(programs.keySet()), rows, table);
        run(Layout.SICK_HOST, List.copyOf(programs.keySet()), rows, table);
        run(Layout.TWO_ZONES, List.copyOf(programs.keySet()), rows, table);
        for (Variant variant : programs.keySet()) {
            run(Layout.QUARTER, List.of(variant), rows, table);
            run(Layout.EIGHTH, List.of(variant), rows, table);
            run(Layout.FLEET, List.of(variant), rows, table);
        }
    }

    private void run(Layout layout, List<Variant> variants, List<Row> all, Table table)
            throws IOException, InterruptedException, ExecutionException {
        List<Row> rows = all.stream().filter(row -> row.layout == layout).toList();
        List<ClusterRun> clusters = new ArrayList<>();
        for (Variant variant : variants) {
            if (anyAppliesTo(rows, variant)) {
                clusters.add(new ClusterRun(layout, new Cluster(install(layout, variant)), out));
            }
        }
        forEach(clusters, false, cluster -> cluster.start(effort.fleetSize()));
        for (int k = 0; k < rows.size(); k++) {
            Row row = rows.get(k);
            List<Row> later = rows.subList(k + 1, rows.size());
            forEach(clusters, row.needsAllCores(), cluster -> {
                if (row.appliesTo(cluster.variant())) {
                    table.put(row, cluster.variant(), cluster.measure(row, effort));
                }
                if (!anyAppliesTo(later, cluster.variant())) {
                    cluster.kill();
                }
            });
        }
    }

    private static boolean anyAppliesTo(List<Row> rows, Variant variant) {
        return rows.stream().anyMatch(row -> row.appliesTo(variant));
    }

    private Installation install(Layout layout, Variant variant) throws IOException {
        String name = (layout + "-" + variant).toLowerCase(Locale.ROOT).replace('_', '-');
        return Installation.create(variant, programs.get(variant), Sandbox.FILES.resolve(name), logs.resolve(name));
    }

    private static void forEach(List<ClusterRun> clusters, boolean inTurn, Step step)
            throws InterruptedException, ExecutionException {
        List<Callable<Void>> tasks = new ArrayList<>();
        clusters.forEach(cluster -> tasks.add(() -> {
            step.run(cluster);
            return null;
        }));
        try (ExecutorService threads = inTurn ? Executors.newSingleThreadExecutor() : Executors.newCachedThreadPool()) {
            for (Future<Void> result : threads.invokeAll(tasks)) {
                result.get();
            }
        }
    }
}
