package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.raft.kv.SlotTable.Entry;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * A backup of the store: a line that names the format, then in checksummed chunks the log time, the
 * number of keys, and a record for each key (length of key, length of value, deadline, key, value).
 * It says nothing of nodes, so it fits any cluster.
 */
public final class BackupFile {

  private static final byte[] FORMAT = "troupe-kv-backup 1\n".getBytes(US_ASCII);
  private static final int RECORD_HEAD = 2 * Integer.BYTES + Long.BYTES;

  private BackupFile() {}

  /**
   * Which state a backup holds.
   *
   * @param timeMillis log time of that state
   * @param keys how many it has
   */
  public record Header(long timeMillis, long keys) {}

  /**
   * One key.
   *
   * @param deadline in milliseconds since the epoch; {@link Long#MAX_VALUE} for none
   */
  public record Item(byte[] key, byte[] value, long deadline) {

    /** True if it has a deadline. */
    public boolean expires() {
      return deadline != Store.NEVER;
    }

    /** What it counts towards {@code troupe.kv.max-bytes}. */
    public long storedBytes() {
      return (long) key.length
          + value.length
          + Store.KEY_OVERHEAD
          + (expires() ? Store.DEADLINE_OVERHEAD : 0);
    }
  }

  static byte[] records(List<Entry> entries) {
    long size = entries.stream().mapToLong(e -> RECORD_HEAD + e.key.length + e.value.length).sum();
    ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(size));
    for (Entry e : entries) {
      out.putInt(e.key.length).putInt(e.value.length).putLong(e.deadline).put(e.key).put(e.value);
    }
    return out.array();
  }

  /** Writes a backup to a stream, which it does not close. */
  public static final class Writer {
    private final ChunkOutput chunks;

    /** Begins with the header. */
    public Writer(OutputStream out, Header header) throws IOException {
      out.write(FORMAT);
      chunks = new ChunkOutput(out);
      chunks.write(
          ByteBuffer.allocate(2 * Long.BYTES)
              .putLong(header.timeMillis())
              .putLong(header.keys())
              .array());
    }

    /** Appends the records of a page of {@link KvOp#BACKUP}. */
    public void append(byte[] records) throws IOException {
      chunks.write(records);
    }

    /** Writes the end, without which no reader takes the backup. */
    public void finish() throws IOException {
      chunks.finish();
    }
  }

  /**
   * Hands each key of a backup to a consumer.
   *
   * @throws IOException where it meets damage; the keys before that place have been handed over
   */
  public static Header read(InputStream in, Consumer<Item> consumer) throws IOException {
    if (!Arrays.equals(in.readNBytes(FORMAT.length), FORMAT)) {
      throw new IOException("not a backup of the store, or one of a later version");
    }
    DataInputStream data = new DataInputStream(new ChunkInput(in));
    try {
      Header header = new Header(data.readLong(), data.readLong());
      for (long i = 0; i < header.keys(); i++) {
        int keyLength = data.readInt();
        int valueLength = data.readInt();
        long deadline = data.readLong();
        consumer.accept(new Item(bytes(data, keyLength), bytes(data, valueLength), deadline));
      }
      if (data.read() >= 0 || in.read() >= 0) {
        throw new IOException("the backup goes on behind its last key");
      }
      return header;
    } catch (EOFException e) {
      throw new IOException("the backup ends before its last key", e);
    }
  }

  private static byte[] bytes(InputStream in, int length) throws IOException {
    byte[] bytes = in.readNBytes(Math.max(0, length)); // grows with what is there
    if (bytes.length != length) {
      throw new EOFException();
    }
    return bytes;
  }
}
