package dev.rumor.wire.peers;

import dev.rumor.proto.peer.v2.Claim;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Claimant;
import dev.rumor.wire.frame.FieldChecks;
import dev.rumor.wire.frame.MalformedException;
import org.jspecify.annotations.NullMarked;

/// Converts a [Message.Claim].
@NullMarked
final class ClaimCodec {

    private ClaimCodec() {}

    static Claim encode(Message.Claim claim, PeerEncoder encoder) {
        Claimant claimant = claim.claimant();
        return Claim.newBuilder()
                .setOrigin(encoder.index(claimant.origin()))
                .setFirstTag(claimant.firstTag())
                .setProcess(claimant.process())
                .setAddress(claimant.address())
                .setTakeoverMs(claimant.takeoverMillis())
                .setTakesOver(claimant.takesOver())
                .setAccepted(claimant.wasAccepted())
                .setSinceMs(claimant.sinceMillis())
                .setRefused(claimant.isRefused())
                .setNumber(claim.number())
                .setAnswered(claim.answered())
                .setSignature(claim.signature())
                .build();
    }

    static Message.Claim decode(Claim message, PeerDecoder decoder) throws MalformedException {
        FieldChecks.checkRange(
                "the length of an address", message.getAddress().length(), 1, Claimant.MAX_ADDRESS_CHARACTERS);
        Claimant claimant = new Claimant(
                decoder.origin(message.getOrigin()),
                message.getFirstTag(),
                message.getProcess(),
                FieldChecks.checkText("an address", message.getAddress(), Claimant.MAX_ADDRESS_CHARACTERS),
                FieldChecks.checkRange("a time", message.getTakeoverMs(), 0, FieldChecks.MAX_MILLIS),
                message.getTakesOver(),
                message.getAccepted(),
                FieldChecks.checkRange("a time", message.getSinceMs(), 0, FieldChecks.MAX_MILLIS),
                message.getRefused());
        return new Message.Claim(
                claimant,
                message.getNumber(),
                message.getAnswered(),
                FieldChecks.checkBase64("a signature", message.getSignature(), PeerDecoder.MAX_SIGNATURE_CHARACTERS));
    }
}
