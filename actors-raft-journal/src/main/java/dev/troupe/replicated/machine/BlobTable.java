package dev.troupe.replicated.machine;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.replicated.Wire;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.BeginBlob;
import dev.troupe.replicated.protocol.GroupMessage.Blob;
import dev.troupe.replicated.protocol.GroupMessage.Done;
import dev.troupe.replicated.protocol.GroupMessage.Part;
import dev.troupe.replicated.protocol.GroupMessage.PutPart;
import dev.troupe.replicated.protocol.GroupMessage.ReadPart;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Bytes that come in parts: snapshots of actors, and large writes. */
public final class BlobTable {
  /** After so much log time the writer of an unfinished blob is taken for dead. */
  private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

  public record Unfinished(Blob blob, long sinceMillis) implements KryoMessage {}

  private final KeyValueStore store;

  /** No unfinished blob has a lower number; spares a scan the rows that were deleted. */
  private long oldest;

  BlobTable(KeyValueStore store) {
    this.store = store;
  }

  static Refused gone(long blob) {
    return new Refused(false, "the snapshot or large write " + blob + " was deleted meanwhile");
  }

  Blob begin(BeginBlob begin, long index, long timeMillis) {
    Blob blob = new Blob(index, begin.parts());
    store.put(mark(index), Wire.bytes(new Unfinished(blob, timeMillis)));
    store.put(Table.BLOB_PARTS.key(index, 0), begin.first());
    dropAbandoned(timeMillis);
    return blob;
  }

  private void dropAbandoned(long timeMillis) {
    List<Blob> abandoned = new ArrayList<>();
    store.scan(
        mark(oldest),
        Table.UNFINISHED_BLOBS.end(),
        (key, value) -> {
          Unfinished next = Wire.read(Unfinished.class, value);
          oldest = next.blob().number();
          return timeMillis - next.sinceMillis() > ABANDONED_AFTER.toMillis()
              && abandoned.add(next.blob());
        });
    abandoned.forEach(this::drop);
  }

  GroupMessage put(PutPart put) {
    if (store.get(mark(put.blob())) == null) {
      return gone(put.blob());
    }
    store.put(Table.BLOB_PARTS.key(put.blob(), put.part()), put.bytes());
    return new Done();
  }

  GroupMessage read(ReadPart read) {
    byte[] bytes = store.get(Table.BLOB_PARTS.key(read.blob(), read.part()));
    return bytes == null ? gone(read.blob()) : new Part(bytes);
  }

  Optional<byte[]> whole(Blob blob) {
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    for (int part = 0; part < blob.parts(); part++) {
      if (!(read(new ReadPart(blob.number(), part)) instanceof Part found)) {
        return Optional.empty();
      }
      whole.writeBytes(found.bytes());
    }
    return Optional.of(whole.toByteArray());
  }

  /** Keeps a blob until it is dropped; false if it was finished or dropped before. */
  boolean finish(Blob blob) {
    boolean unfinished = store.get(mark(blob.number())) != null;
    store.delete(mark(blob.number()));
    return unfinished;
  }

  Done drop(Blob blob) {
    store.delete(mark(blob.number()));
    for (int part = 0; part < blob.parts(); part++) {
      store.delete(Table.BLOB_PARTS.key(blob.number(), part));
    }
    return new Done();
  }

  private static byte[] mark(long blob) {
    return Table.UNFINISHED_BLOBS.key(blob, 0);
  }
}
