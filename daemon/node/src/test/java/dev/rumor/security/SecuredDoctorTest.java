package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.security.Token;
import dev.rumor.node.Rumor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SecuredDoctorTest extends SecuredNodes {

    @Test
    void onlyAnAdminLearnsWhichSecretOfAnotherMemberIsExposed() throws Exception {
        Token viewer = addToken("viewer", "get flags/");
        Path copy = write("co\tpy", Files.readString(file("secret")));
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-r-----"));
        Rumor n1 = startWithSecret("n1", "secret");
        startWithSecret("n2", copy.getFileName().toString());
        awaitCluster();
        await().untilAsserted(() -> assertThat(n1.doctor()).isEqualTo(DiagnosisResults.report(List.of(), 2, 2)));

        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-r--r--"));

        awaitFinding(n1::doctor, "secret_file", "all users of its host can read " + file("co") + "�py");
        awaitFinding(connect(n1, viewer)::doctor, "secret_file", "a secret file needs attention");
    }

    @Test
    void aCertificateOfAnotherMemberExpires() throws Exception {
        TestAuthority authority = new TestAuthority();
        write("ca", authority.pem());
        Rumor n1 = startWithCertificate("n1", authority, "ca");
        Rumor n2 = startWithCertificate("n2", authority, "ca");
        awaitCluster();
        Instant end = Instant.now().plus(Duration.ofDays(3)).truncatedTo(ChronoUnit.SECONDS);

        authority.issue(file("n2.pem"), "default/node/n2", end);
        reload(n2);

        awaitFinding(n1::doctor, "certificate", "its certificate or that of its authority expires at " + end);

        authority.issue(file("n2.pem"), "default/node/other");
        await().untilAsserted(() ->
                assertThat(n1.doctor().findings()).extracting(Finding::kind).containsExactly("certificate", "file"));
    }

    private static void awaitFinding(Supplier<DoctorReport> doctor, String kind, String message) {
        await().untilAsserted(() -> assertThat(doctor.get().findings())
                .extracting(Finding::kind, Finding::member, Finding::message)
                .containsExactly(tuple(kind, "n2", message)));
    }
}
