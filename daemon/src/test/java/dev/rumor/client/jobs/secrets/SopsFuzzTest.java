package dev.rumor.client.jobs.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.fuzz.FuzzTarget;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// The files of SOPS, up to the input for the program `sops`, which does not run here. See [FuzzTarget].
class SopsFuzzTest {

    private static final String VALUE = "ENC[AES256_GCM,data:Tr7o,iv:" + "A".repeat(43) + "=,tag:AA==,type:str]";
    private static final String AGE = "-----BEGIN AGE ENCRYPTED FILE-----\\nYWdl\\n-----END AGE ENCRYPTED FILE-----\\n";

    private static final FuzzTarget FILES = new FuzzTarget(200)
            .text(
                    "SOPS file",
                    List.of("sops", "sops_", "[sops]", "\n  ", "- ", "&a ", "*a", "!!binary ", "---\n", ".nan", "{a: "),
                    SopsFuzzTest::parse,
                    """
                    ---
                    password: %s
                    sops:
                        kms:
                            - arn: service
                        age:
                            - recipient: age1abc
                              enc: "%s"
                        shamir_threshold: 2
                        mac: %1$s
                    """.formatted(VALUE, AGE),
                    """
                    {"data": "%s", "sops": {"key_groups": [{"age": [{"enc": "%s"}]}], "version": "3.9.0"}}
                    """.formatted(VALUE, AGE),
                    """
                    [db]
                    password = %s

                    [sops]
                    key_groups__list_1__map_age__list_0__map_enc = %s
                    kms__list_0__map_arn = service
                    """.formatted(VALUE, AGE),
                    """
                    PASSWORD=%s
                    sops_age__list_0__map_enc=%s
                    sops_kms__list_0__map_arn=service
                    sops_mac=%1$s
                    """.formatted(VALUE, AGE));

    static Stream<byte[]> files() {
        return FILES.samples();
    }

    @MethodSource("files")
    @FuzzTest
    void anySopsFileIsFilteredOrRefused(byte[] input) {
        FILES.run(input);
    }

    private static boolean parse(byte[] value) {
        Secrets.isEncrypted("secret", value);
        SopsFile file;
        try {
            file = SopsFile.parse("secret", new String(value, UTF_8));
        } catch (IOException refused) {
            assertThat(refused.getMessage()).hasSizeLessThan(100).doesNotContain("Tr7o");
            return false;
        }
        assertThat(file.forAgeOnly()).contains("BEGIN AGE ENCRYPTED FILE");
        assertThat(file.masked(_ -> "word")).doesNotContain(VALUE);
        return true;
    }
}
