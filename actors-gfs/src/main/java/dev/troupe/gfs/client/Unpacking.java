package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.protocol.PackMessage;
import java.util.function.Consumer;

/** Copies a packed file to a chunk of its own. The file keeps its id, its bytes and its times. */
record Unpacking(
    WriteSessions sessions,
    ReadPieces reader,
    FileStatus file,
    Runnable onDone,
    Consumer<GfsException> onFailure) {

  void begin() {
    ReadPlaces.Chunk chunk = new ReadPlaces.Chunk(file.fileId(), 0);
    reader.read(
        new ReadPieces.Piece(file.path(), chunk, 0, (int) file.length(), true),
        read -> write(read.bytes()),
        onFailure);
  }

  private void write(byte[] bytes) {
    WriteSession session =
        sessions.create(file.path(), new WriteOptions(true, file.replication(), file.chunkSize()));
    session.begin(true, sessions.nanos());
    session.add(bytes, written -> {}); // The end fails with it.
    session.end(
        draft -> {
          if (draft.isSuccess()) {
            exchange(draft.getValue());
          } else {
            onFailure.accept((GfsException) draft.getError());
          }
        });
  }

  private void exchange(FileStatus draft) {
    sessions
        .master()
        .ask(
            file.path(),
            (self, id) -> new PackMessage.Unpack(self, id, file.fileId(), draft.fileId()),
            done -> onDone.run(),
            onFailure);
  }
}
