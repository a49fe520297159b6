package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.snapshot.ChunkInput;
import dev.troupe.raft.kv.snapshot.ChunkOutput;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.Fragment;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * A backup of the store: a line that names the format, then in checksummed chunks the log time, the
 * number of keys, and a record for each key (length of key, length of value, deadline, key, value).
 * A collection has the length -1, and a {@link Fragment} as its value; a large one has several
 * records, between which others may stand. The first of its formats has only strings of database 0.
 * A backup says nothing of nodes, so it fits any cluster.
 */
@InternalApi
public final class BackupFile {

  private static final byte[] FORMAT_1 = "troupe-kv-backup 1\n".getBytes(US_ASCII);
  private static final byte[] FORMAT = "troupe-kv-backup 2\n".getBytes(US_ASCII);
  private static final int COLLECTION = -1;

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

  /**
   * A string, or a fragment of a collection.
   *
   * @param item has the key as its clients know it, and for a collection an empty value
   * @param fragment null for a string
   */
  public record Part(int database, Item item, Fragment fragment) {
    /** True if the key is whole with this part. */
    public boolean isLast() {
      return fragment == null || fragment.isLast();
    }

    /** Its share of what the key counts towards {@code troupe.kv.max-bytes}. */
    public long storedBytes() {
      return fragment == null
          ? item.storedBytes()
          : fragment.elements().stream().mapToLong(Element::bytes).sum()
              + (isLast() ? item.storedBytes() + fragment.empty().bytes() : 0);
    }
  }

  /** Gathers the records of a page. */
  public static final class Records {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private int keys;

    /**
     * Adds a string, or a collection's elements from an index on. Returns the next; 0 at its end.
     */
    public int add(Entry e, int from) {
      Fragment fragment =
          e.content instanceof Aggregate collection ? Fragment.of(collection, from) : null;
      out.writeBytes(
          ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
              .putInt(e.key.length)
              .putInt(fragment == null ? e.value().length : COLLECTION)
              .putLong(e.deadline)
              .array());
      out.writeBytes(e.key);
      out.writeBytes(fragment == null ? e.value() : fragment.toBytes());
      int next = fragment == null || fragment.isLast() ? 0 : fragment.end();
      keys += next == 0 ? 1 : 0;
      return next;
    }

    /** Counts a collection with its last fragment. */
    public int keys() {
      return keys;
    }

    public int size() {
      return out.size();
    }

    public byte[] toBytes() {
      return out.toByteArray();
    }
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
   * @throws IOException where it meets damage; the keys before that place have been handed over. A
   *     collection, or a key of another database than 0, ends the reading in the same way
   */
  public static Header read(InputStream in, Consumer<Item> consumer) throws IOException {
    try {
      return readParts(
          in,
          part -> {
            if (part.fragment() != null || part.database() != 0) {
              throw new UncheckedIOException(
                  new IOException(
                      "the backup holds more than strings of database 0; use troupe restore"));
            }
            consumer.accept(part.item());
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Like {@link #read}, for all types and databases. */
  public static Header readParts(InputStream in, Consumer<Part> consumer) throws IOException {
    byte[] format = in.readNBytes(FORMAT.length);
    if (!Arrays.equals(format, FORMAT) && !Arrays.equals(format, FORMAT_1)) {
      throw new IOException("not a backup of the store, or one of a later version");
    }
    DataInputStream data = new DataInputStream(new ChunkInput(in));
    try {
      Header header = new Header(data.readLong(), data.readLong());
      for (long i = 0; i < header.keys(); ) {
        int keyLength = data.readInt();
        int valueLength = data.readInt();
        long deadline = data.readLong();
        byte[] key = bytes(data, keyLength);
        Item item =
            new Item(
                Databases.name(key),
                bytes(data, valueLength == COLLECTION ? 0 : valueLength),
                deadline);
        Part part =
            new Part(
                Databases.of(key),
                item,
                valueLength == COLLECTION ? Fragment.readFrom(data) : null);
        consumer.accept(part);
        i += part.isLast() ? 1 : 0;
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
