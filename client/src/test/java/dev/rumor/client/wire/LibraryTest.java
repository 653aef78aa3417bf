package dev.rumor.client.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class LibraryTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jar:file:/lib/netty-codec-4.1.70.Final.jar!/io/netty/A.class",
                "jar:file:/netty-codec-9.9/lib/io.netty.netty-codec-4.1.70.Final.jar!/io/netty/A.class",
                "jar:nested:/shop-1.0.jar/!BOOT-INF/lib/netty-codec-4.1.70.Final.jar!/io/netty/A.class",
                "jar:file:/shop-1.0.jar!/BOOT-INF/lib/netty-codec-4.1.70.Final.jar!/io/netty/A.class"
            })
    void theNameOfTheInnermostJarHasTheVersion(String location) {
        assertThat(Library.parse(location, "netty-all", "netty-codec"))
                .contains(new Library("netty-codec", "4.1.70.Final"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jar:file:/shop-1.0.jar!/io/netty/A.class",
                "jar:file:/netty-codec-1.0/shop.jar!/io/netty/A.class",
                "jar:file:/netty-codec-demo-1.0.jar!/io/netty/A.class",
                "jar:file:/my-netty-codec-1.0.jar!/io/netty/A.class",
                "jar:file:/netty-codec.jar!/io/netty/A.class",
                "jar:file:/netty-codec-0a1b2c.jar!/io/netty/A.class",
                "file:/netty-codec-1.0/io/netty/A.class",
                "jrt:/io.netty.codec/io/netty/A.class"
            })
    void anyOtherLocationHasNoVersion(String location) {
        assertThat(Library.parse(location, "netty-codec")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "3.9.2, 3.25, true",
        "3.24.4, 3.25, true",
        "3.25, 3.25, false",
        "3.25.0-rc2, 3.25, false",
        "4.0.0-rc-2, 4.27.4, true",
        "4.1.100.Final, 4.1.70, false",
        "4.1.100.Final, 4.2, true",
        "2.21.0.redhat-00001, 2.21, false"
    })
    void versionsAreComparedByTheirNumbers(String version, String other, boolean isBefore) {
        assertThat(new Library("library", version).isBefore(other)).isEqualTo(isBefore);
    }

    @Test
    void findsALibraryOfTheClassPath() {
        assertThat(Library.find("com/google/protobuf/ByteString", "protobuf-java"))
                .hasValueSatisfying(found -> assertThat(found.version()).matches("\\d+\\.\\d+\\.\\d+"));
        assertThat(Library.find("com/google/protobuf/Missing", "protobuf-java")).isEmpty();
    }
}
