package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// The daemons `n1` to `n5`. None of them knows all others at the start: three have one or two seeds, and two
/// have none.
record FiveDaemons(List<DaemonProcess> all) implements AutoCloseable {

    /// Starts the daemons in a random order, and returns when all are connected to each other.
    static FiveDaemons start(Path directory) {
        return start(directory, port -> new String[0]);
    }

    /// Like [#start], with the HTTP interface of each daemon enabled.
    static FiveDaemons startWithHttp(Path directory) {
        return start(directory, port -> new String[] {"--http", "127.0.0.1:" + port});
    }

    private static FiveDaemons start(Path directory, IntFunction<String[]> more) {
        List<Integer> all = DaemonProcess.freePorts(10);
        List<Integer> ports = all.subList(0, 5);
        List<List<Integer>> seeds = List.of(
                List.of(),
                List.of(ports.get(0)),
                List.of(),
                List.of(ports.get(1), ports.get(2)),
                List.of(ports.get(3)));
        List<DaemonProcess> daemons = IntStream.range(0, 5)
                .mapToObj(k -> new DaemonProcess(
                        directory, "n" + (k + 1), ports.get(k), seeds.get(k), more.apply(all.get(5 + k))))
                .toList();
        FiveDaemons five = new FiveDaemons(daemons);
        try {
            IntStream.of(4, 1, 3, 0, 2).forEach(k -> daemons.get(k).start());
            five.all.forEach(DaemonProcess::awaitReady);
            five.awaitConnected();
            return five;
        } catch (RuntimeException | Error e) {
            five.close();
            throw e;
        }
    }

    DaemonProcess get(int index) {
        return all.get(index);
    }

    List<DaemonProcess> others(DaemonProcess excluded) {
        return all.stream().filter(each -> each != excluded).toList();
    }

    void awaitConnected() {
        await("five daemons linked to each other")
                .untilAsserted(() -> assertThat(all)
                        .allSatisfy(
                                each -> assertThat(each.status().connected()).isEqualTo(4)));
    }

    /// Waits until each daemon has stored this number of records.
    static void awaitRecords(List<DaemonProcess> daemons, long count) {
        await(count + " records at " + daemons)
                .untilAsserted(() -> assertThat(daemons)
                        .allSatisfy(each -> assertThat(each.records()).isEqualTo(count)));
    }

    @Override
    public void close() {
        all.forEach(DaemonProcess::close);
    }
}
