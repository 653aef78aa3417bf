package dev.rumor.maelstrom;

import dev.rumor.wire.frame.MalformedException;
import java.util.LinkedHashMap;
import java.util.List;

/// A Maelstrom message. The field `id`, which Maelstrom adds, is ignored.
record Envelope(String src, String dest, JsonValue.Fields body) {

    private static final String MESSAGE_ID = "msg_id";
    private static final String IN_REPLY_TO = "in_reply_to";

    /// @throws MalformedException if the line is so malformed that no error reply is possible
    static Envelope read(String line) throws MalformedException {
        JsonValue.Fields message = JsonValue.fieldsOf("a message", JsonValue.read(line));
        return new Envelope(message.text("src"), message.text("dest"), message.object("body"));
    }

    /// Writes exactly the keys that Maelstrom allows. After a message with another key, Maelstrom ignores the
    /// node.
    static String line(String src, String dest, JsonValue body) {
        return new JsonValue.Fields()
                .put("src", src)
                .put("dest", dest)
                .put("body", body)
                .write();
    }

    /// Whether this is a reply to a request. The node must not answer replies.
    boolean isReply() {
        return body.has(IN_REPLY_TO);
    }

    String type() throws MalformedException {
        return body.text("type");
    }

    /// @throws MalformedException if the type is missing or the message id is invalid
    void validate() throws MalformedException {
        type();
        if (body.has(MESSAGE_ID)) {
            body.integer(MESSAGE_ID);
        }
    }

    /// @throws MalformedException if this is not a reply
    long inReplyTo() throws MalformedException {
        return body.number(IN_REPLY_TO);
    }

    /// Returns the same request, from this node to another one.
    String forward(String node, long id) {
        JsonValue.Fields copy = new JsonValue.Fields(new LinkedHashMap<>(body.values()));
        return line(dest, node, copy.put(MESSAGE_ID, id));
    }

    /// Returns the reply of another node as a reply to this message.
    String answerWith(Envelope other) throws MalformedException {
        JsonValue.Fields fields = new JsonValue.Fields(new LinkedHashMap<>(other.body.values()));
        fields.values().keySet().removeAll(List.of("type", MESSAGE_ID, IN_REPLY_TO));
        return reply(other.type(), fields);
    }

    /// Returns a reply to this message. If the message id is invalid, the reply does not refer to it.
    String reply(String type, JsonValue.Fields fields) {
        JsonValue.Fields reply = new JsonValue.Fields().put("type", type);
        if (body.values().get(MESSAGE_ID) instanceof JsonValue.Raw id && id.isInteger()) {
            reply.put(IN_REPLY_TO, id);
        }
        fields.values().forEach(reply::put);
        return line(dest, src, reply);
    }
}
