package dev.troupe.gfs.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * How far a chunkserver's scrubbing is, as the file {@code scrub} of each disk tells it. Its loss
 * costs a repeated pass.
 *
 * @param pass counted from 1 over all starts
 * @param begunMillis the time of day at which that pass began
 * @param handle it has checked the replicas up to this one; {@link #END} if all
 */
@InternalApi
public record ScrubCursor(long pass, long begunMillis, long handle) {

  /** The handle of a pass that has ended. */
  public static final long END = Long.MAX_VALUE;

  private static final String FILE = "scrub";
  private static final int BYTES = 3 * Long.BYTES + Integer.BYTES;

  /** What a disk has; empty if its file is missing, unreadable or fails its checksum. */
  public static Optional<ScrubCursor> read(ChunkStore store) {
    try {
      byte[] bytes = store.files.read(FILE, 0, BYTES);
      ByteBuffer in = ByteBuffer.wrap(Arrays.copyOf(bytes, BYTES));
      return Optional.of(new ScrubCursor(in.getLong(), in.getLong(), in.getLong()))
          .filter(cursor -> Arrays.equals(cursor.bytes(), bytes));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  /** Puts it on a disk. */
  public void write(ChunkStore store) throws IOException {
    store.files.create(FileNames.NEW + FILE);
    store.files.append(FileNames.NEW + FILE, 0, bytes(), BYTES);
    store.files.sync(FileNames.NEW + FILE);
    store.files.rename(FileNames.NEW + FILE, FILE);
    store.files.syncFolder();
  }

  private byte[] bytes() {
    ByteBuffer out = ByteBuffer.allocate(BYTES).putLong(pass).putLong(begunMillis).putLong(handle);
    return out.putInt(Checksums.of(out.array(), 0, out.position())).array();
  }
}
