package dev.rumor.client;

import dev.rumor.client.wire.Sha256;
import dev.rumor.proto.client.v2.BackupReply;
import dev.rumor.proto.client.v2.BackupRequest;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/// Receives a backup on a connection of its own. It has one part in memory, and does not interpret the bytes, so it
/// also works with the formats of later releases.
@NullMarked
record BackupDownload(Connection connection) {

    BackupSummary copyTo(OutputStream file, BiConsumer<Integer, Integer> progress) throws IOException {
        connection.start(ClientRequest.newBuilder().setBackup(BackupRequest.getDefaultInstance()));
        MessageDigest received = Sha256.newDigest();
        BackupReply part;
        do {
            part = connection.next(ClientReply.AnsweredCase.BACKUP, false, ClientReply::getBackup);
            byte[] data = part.getData().toByteArray();
            received.update(data);
            file.write(data);
            progress.accept(part.getItems(), data.length);
        } while (!part.hasEnd());
        BackupSummary summary = new BackupSummary(part.getEnd());
        if (!HexFormat.of().formatHex(received.digest()).equals(summary.sha256())) {
            throw RumorException.failed(
                    "the backup was damaged on its way from " + connection.address() + ": checksum mismatch");
        }
        return summary;
    }
}
