package dev.rumor.wire.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.HandlingReply;
import dev.rumor.proto.client.v2.HandlingReply.Result;
import dev.rumor.proto.client.v2.JobReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class Release07FormsTest {

    private static final Result HANDLED = Result.newBuilder()
            .setHost("n1")
            .setName("purge")
            .setState("handled")
            .build();

    @Test
    void aClientGetsOneResultForEachProcessInEachKindOfReply() {
        Result first = HANDLED.toBuilder().setReply("ok").build();
        HandlingReply.Builder three =
                HandlingReply.newBuilder().addResults(first.toBuilder().setFurtherProcesses(2));
        ClientReply.Builder broadcast = ClientReply.newBuilder();
        broadcast.getBroadcastBuilder().setHandling(three);

        assertThat(List.of(
                        forClient(broadcast).getBroadcast().getHandling(),
                        forClient(ClientReply.newBuilder().setHandling(three)).getHandling(),
                        forClient(ClientReply.newBuilder().setAwaitJobs(three)).getAwaitJobs()))
                .allSatisfy(each -> assertThat(each.getResultsList()).containsExactly(first, HANDLED, HANDLED));
    }

    @Test
    void theLimitForCopiesDropsNoFailure() {
        HandlingReply.Builder many = HandlingReply.newBuilder();
        for (int k = 0; k < 100; k++) {
            many.addResults(HANDLED.toBuilder().setFurtherProcesses(511));
        }
        Result failed = HANDLED.toBuilder().setState("failed").build();

        assertThat(forClient(ClientReply.newBuilder().setHandling(many.addResults(failed)))
                        .getHandling()
                        .getResultsList())
                .hasSizeBetween(20_000, 21_000)
                .endsWith(failed);
    }

    @Test
    void aClientGetsTheSentencesThatItReads() {
        ClientReply.Builder stopped = ClientReply.newBuilder();
        stopped.getHandlingBuilder()
                .addResultsBuilder()
                .setDescription("reworded")
                .setCutShort(true);
        assertThat(forClient(stopped).getHandling().getResults(0).getDescription())
                .isEqualTo("unknown: the daemon has stopped before the end of the wait");
    }

    @Test
    void aDashAsTheFileIsAWatch() {
        assertThat(JobMapper.fromProtobuf(JobReport.newBuilder().setFile("-").build()))
                .isEqualTo(JobMapper.fromProtobuf(
                        JobReport.newBuilder().setWatch(true).build()));
    }

    private static ClientReply forClient(ClientReply.Builder reply) {
        return Release07Forms.forClient(reply.build());
    }
}
