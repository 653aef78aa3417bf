package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The values that a small, healthy cluster does not produce.
@SuppressWarnings("deprecation")
class Release01ClientTest {

    @ParameterizedTest
    @CsvSource({"self,self", "connected,linked", "indirect,distant", "absent,unreachable"})
    void eachReachabilityHasALiveness(String reachability, String liveness) {
        assertThat(Release01Client.liveness(reachability)).isEqualTo(liveness);
    }

    @Test
    void aRecordIsNotCommittedWhileAMemberLacksIt() {
        assertThat(new Receipts(1, 2, List.of("n2")).committed()).isFalse();
    }
}
