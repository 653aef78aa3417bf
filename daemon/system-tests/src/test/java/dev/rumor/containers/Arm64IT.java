package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.acceptance.Program;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Builds the packages for arm64, and runs the program in an emulator that has only the libraries of the image.
@NullMarked
@ExtendWith(Docker.class)
@OneAtATime
@Tag("packages")
class Arm64IT {

    private static final Path UNPACKED = Checkout.ROOT.resolve("deploy/target/arm64/unpacked");

    @BeforeAll
    static void buildAndUnpack() {
        ExternalTool.required("qemu-aarch64");
        String script = """
                root=${ARM64_ROOT:-$PWD/target/arm64-root}
                [ -d "$root" ] || deploy/fetch-arm64 "$root"
                image=rumor-it-arm64-$$
                export MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1"
                mvn -B "-Dmaven.repo.local=$0" "-Darm64.root=$root" -Dimage=$image -f deploy/pom.xml package
                trap 'docker rm --volumes $image; docker rmi --force $(docker images --quiet $image | uniq)' EXIT
                rm -rf "$1" && mkdir -p "$1/image" "$1/archive" && cd "$1"
                docker image inspect --format '{{.Architecture}}' $image >architecture
                docker create --name $image $image
                docker export $image | tar --extract --directory image --exclude=dev --exclude=proc --exclude=sys
                tar --extract --file ../release/*-linux-arm64.tar.gz --directory archive --strip-components 1
                dpkg-deb --raw-extract ../release/*_arm64.deb deb
                """;
        String repository = System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository");
        Docker.execute(List.of("sh", "-ec", script, repository, UNPACKED.toString()), Map.of());
    }

    private static String sh(String script) {
        return Docker.execute(List.of("sh", "-ec", "cd \"$0\"; " + script, UNPACKED.toString()), Map.of());
    }

    @Test
    void allPackagesAndTheirBinariesAreForArm64() {
        assertThat(UNPACKED.resolve("architecture")).hasContent("arm64");
        assertThat(UNPACKED.resolve("deb/DEBIAN/control")).content().contains("Architecture: arm64", "libstdc++6");
        assertThat(sh("find . -type f -exec readelf --file-header {} + | grep Machine:")
                        .lines())
                .allMatch(line -> line.endsWith("AArch64"));
    }

    /// So one daemon in the slow emulator stands for all three.
    @Test
    void theArchiveAndTheDebianPackageHaveTheProgramOfTheImage() {
        assertThat(sh("""
                for package in archive deb/usr/lib/rumor; do
                    for each in app/rumor.jar app/lib app/native runtime/lib runtime/conf; do
                        diff --recursive image/opt/rumor/lib/$each $package/${each#app/}
                    done
                    find $package/rumor $package/runtime/bin/java ! -executable
                done""")).isEmpty();
    }

    @Test
    void theDaemonOfTheImageStoresAKeyWithItsNativeLibraries(@TempDir Path directory) throws IOException {
        String http = "127.0.0.1:" + DaemonProcess.freePorts(1).getFirst();
        // The default processor authenticates pointers, which makes the emulator several times slower.
        String start = """
                export JAVA_TOOL_OPTIONS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
                exec qemu-aarch64 -cpu cortex-a72 -L "$0" "$0/opt/rumor/bin/rumor" \
                    daemon --name=n1 --data-dir=data --listen=127.0.0.1:0 --http=$1""";
        try (Program daemon = Program.start(directory, "sh", "-c", start, UNPACKED + "/image", http)) {
            await("the ready line")
                    .until(() -> !daemon.isAlive() || !daemon.outputLines().isEmpty());
            assertThat(daemon.isAlive()).as("%s", daemon.errorLines()).isTrue();

            String curl = "curl --fail --silent --show-error --retry 8 http://" + http + "/v1/keys/processor";
            sh(curl + " --request PUT --data written-on-arm64");

            assertThat(sh(curl)).isEqualTo("written-on-arm64");
            assertThat(Files.readString(Path.of("/proc/" + daemon.pid() + "/maps")))
                    .contains("native/libnetty_transport_native_epoll_aarch_64.so")
                    .contains("native/Linux/aarch64/libsqlitejdbc.so");
            await("the commit")
                    .untilAsserted(() -> assertThat(directory.resolve("data/keys.db"))
                            .content(StandardCharsets.ISO_8859_1)
                            .contains("written-on-arm64"));
        }
    }
}
