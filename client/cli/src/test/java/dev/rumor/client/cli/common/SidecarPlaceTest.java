package dev.rumor.client.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SidecarPlaceTest {

    private static final List<String> ARGUMENTS = List.of("tail", "--exec", "curl localhost:${PORT}/$RUMOR_TOPIC");

    @TempDir
    private Path proc;

    @BeforeEach
    void runInAPod() throws IOException {
        write("sys/kernel/hostname", "web-1\n");
        write("self/cgroup", "0::/kubepods.slice/cri-containerd-1.scope\n");
        mountHosts(700, "/var/lib/kubelet/pods/a1/etc-hosts");
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(proc.resolve(name).getParent());
        Files.writeString(proc.resolve(name), content);
    }

    private void mountHosts(int id, String source) throws IOException {
        write(
                "self/mountinfo",
                id + " 1 0:" + id + " / / rw - overlay overlay rw\n" + (id + 1) + " " + id + " 8:1 " + source
                        + " /etc/hosts rw - ext4 /dev/sda1 rw\n");
    }

    private String place(Map<String, String> environment) {
        return new SidecarPlace(proc, environment, "www", "/srv").of(ARGUMENTS);
    }

    @Test
    void aRestartKeepsThePlace() throws IOException {
        String before = place(Map.of("PORT", "80", "INVOCATION_ID", "1"));
        write("self/cgroup", "0::/kubepods.slice/cri-containerd-2.scope\n");
        mountHosts(900, "/var/lib/kubelet/pods/a1/etc-hosts");

        assertThat(place(Map.of("PORT", "80", "INVOCATION_ID", "2")))
                .isEqualTo(before)
                .matches("web-1/[0-9a-f]{16}");
    }

    @Test
    void theSidecarsOfOneHostHaveDifferentPlaces() throws IOException {
        List<String> places = new ArrayList<>(List.of(
                place(Map.of()),
                place(Map.of("PORT", "81")),
                place(Map.of("SUPERVISOR_PROCESS_NAME", "81")),
                new SidecarPlace(proc, Map.of(), "shop", "/srv").of(ARGUMENTS),
                new SidecarPlace(proc, Map.of(), "www", "/srv/shop").of(ARGUMENTS),
                new SidecarPlace(proc, Map.of(), "www", "/srv").of(List.of("apply", "jobs"))));
        mountHosts(700, "/var/lib/kubelet/pods/b2/etc-hosts");
        places.add(place(Map.of()));
        for (String unit : List.of("purge@1.service", "purge@2.service")) {
            write("self/cgroup", "0::/user.slice/user@1000.service/app.slice/" + unit + "\n");
            places.add(place(Map.of()));
        }
        write("self/cgroup", "2:cpu:/\n1:name=systemd:/system.slice/purge@3.service\n");
        places.add(place(Map.of()));

        assertThat(places).doesNotHaveDuplicates();
    }

    @Test
    void otherSystemsHaveAPlaceToo() {
        assertThat(new SidecarPlace(proc.resolve("missing"), Map.of(), "www", "/srv").of(ARGUMENTS))
                .startsWith("localhost/");
    }
}
