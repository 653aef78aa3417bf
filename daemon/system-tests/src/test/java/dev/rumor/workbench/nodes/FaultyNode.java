package dev.rumor.workbench.nodes;

import dev.rumor.workbench.MaelstromMessage;
import dev.rumor.workbench.TestWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Behaves like [FloodingNode], but has one fault after its first replies.
final class FaultyNode extends FloodingNode {

    enum Fault {
        FORGETS_A_VALUE,
        RETURNS_A_VALUE_TWICE,
        RETURNS_AN_UNWRITTEN_VALUE,
        MISCOUNTS,
        ECHOES_ANOTHER_VALUE,
        REPEATS_AN_ID,
        PRINTS_GARBAGE,
        PRINTS_AN_EMPTY_LINE,
        ADDS_A_KEY_TO_THE_ENVELOPE,
        SENDS_TO_AN_UNKNOWN_NODE,
        COPIES_THE_REQUEST_INTO_THE_REPLY,
        OMITS_IN_REPLY_TO,
        REPLIES_LATE,
        RETURNS_ERRORS,
        CONTACTS_PEERS_TOO_EARLY,
        EXITS
    }

    private static final int CORRECT_REPLIES = 5;

    private final Fault fault;
    private int replies;

    FaultyNode(TestWorkload workload, Fault fault) {
        super(workload);
        this.fault = fault;
    }

    @Override
    String newId() {
        return fault == Fault.REPEATS_AN_ID ? "n" : super.newId();
    }

    @Override
    List<JsonNode> readValues() {
        List<JsonNode> values = new ArrayList<>(super.readValues());
        if (values.size() > CORRECT_REPLIES) {
            switch (fault) {
                case FORGETS_A_VALUE -> values.remove(0);
                case RETURNS_A_VALUE_TWICE -> values.add(values.getFirst());
                case RETURNS_AN_UNWRITTEN_VALUE -> values.add(JSON.numberNode(-1));
                case MISCOUNTS -> values.add(JSON.numberNode(1));
                default -> {}
            }
        }
        return values;
    }

    @Override
    void reply(MaelstromMessage request, ObjectNode body) {
        if (fault == Fault.CONTACTS_PEERS_TOO_EARLY) {
            peers().forEach(peer -> sendValues(peer, values()));
        }
        if (++replies <= CORRECT_REPLIES) {
            super.reply(request, body);
            return;
        }
        switch (fault) {
            case PRINTS_GARBAGE -> environment().send("debug: " + request);
            case PRINTS_AN_EMPTY_LINE -> environment().send("");
            case ADDS_A_KEY_TO_THE_ENVELOPE ->
                environment().send("{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{},\"time\":1}");
            case SENDS_TO_AN_UNKNOWN_NODE -> sendMessage("n99", JSON.objectNode());
            case COPIES_THE_REQUEST_INTO_THE_REPLY -> body.set("message", JSON.numberNode(1));
            case ECHOES_ANOTHER_VALUE -> body.put("echo", "echo");
            case RETURNS_ERRORS -> body.put("type", "error").put("code", 11);
            case EXITS -> environment().exited("exited with status 0");
            default -> {}
        }
        switch (fault) {
            case OMITS_IN_REPLY_TO -> sendMessage(request.src(), body.put("type", "read_ok"));
            case REPLIES_LATE -> environment().after(Duration.ofSeconds(6), () -> super.reply(request, body));
            default -> super.reply(request, body);
        }
    }
}
