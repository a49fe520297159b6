package dev.troupe.frangipani.petal.store;

import dev.troupe.frangipani.petal.Blocks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of slots of one block each; the first has the label. The lowest free slot is used first,
 * so that the file can shrink.
 */
public final class SlotFile implements AutoCloseable {
  static final String NAME = "blocks";
  public static final int LABEL_SLOT = 0;

  private static final Logger LOG = LoggerFactory.getLogger(SlotFile.class);

  /** {@link FileChannel#read(ByteBuffer, long)}: where tests put bad sectors. */
  public interface Reader {
    int read(FileChannel file, ByteBuffer into, long offset) throws IOException;
  }

  private final Path path;
  private final Reader reader;
  private final FileChannel file;
  private final BitSet taken;

  /** Taken slots that could not be read. */
  private final BitSet bad = new BitSet();

  private int count;
  private int lowestFree;

  public SlotFile(Path folder, Reader reader, BitSet taken) throws IOException {
    this.reader = reader;
    this.taken = taken;
    path = folder.resolve(NAME);
    taken.set(LABEL_SLOT);
    count = taken.cardinality();
    file =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  /** Empty also if it cannot be read: the file {@code label} has another copy. */
  static Optional<Label> label(Path folder, Reader reader) {
    try (FileChannel file = FileChannel.open(folder.resolve(NAME))) {
      return Label.of(read(file, reader, offset(LABEL_SLOT), Label.BYTES));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Why the file as a whole cannot be read: a bad sector at one of its ends is not enough. */
  static Optional<IOException> failure(Path folder, Reader reader) {
    try (FileChannel file = FileChannel.open(folder.resolve(NAME))) {
      try {
        read(file, reader, 0, 1);
      } catch (IOException atStart) {
        read(file, reader, Math.max(0, file.size() - 1), 1);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e);
    }
  }

  public void free(int slot) {
    taken.clear(slot);
    count--;
    lowestFree = Math.min(lowestFree, slot);
  }

  public int write(byte[] bytes) throws IOException {
    int slot = taken.nextClearBit(lowestFree);
    lowestFree = slot + 1;
    taken.set(slot);
    count++;
    // The whole slot: a hole would need space of the disk when the slot is used again.
    write(slot, bytes.length == Blocks.SIZE ? bytes : Arrays.copyOf(bytes, Blocks.SIZE));
    return slot;
  }

  public void write(Label label) throws IOException {
    write(LABEL_SLOT, label.bytes());
  }

  private void write(int slot, byte[] bytes) throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(bytes);
    while (rest.hasRemaining()) {
      file.write(rest, offset(slot) + rest.position());
    }
  }

  /**
   * Null where the file ends too early, or the slot has a bad sector. The JDK gives no error code,
   * only a text in the machine's language. So an error counts against the slot if it comes twice
   * while the file otherwise works.
   */
  public byte[] read(int slot, int length) throws IOException {
    try {
      return read(file, reader, offset(slot), length);
    } catch (IOException first) {
      if (!works()) {
        throw new IOException(path + " cannot be read: " + first, first);
      }
      return bad.get(slot) ? null : readAgain(slot, length);
    }
  }

  private byte[] readAgain(int slot, int length) {
    try {
      return read(file, reader, offset(slot), length);
    } catch (IOException again) {
      bad.set(slot);
      LOG.warn(
          "The slot at byte {} of {} cannot be read, and will get no other block: {}",
          offset(slot),
          path,
          again.toString());
      return null;
    }
  }

  /** The sync reaches the device, where the reads may be answered from memory. */
  private boolean works() {
    try {
      file.force(true);
      return canRead(0) || canRead(file.size() - 1);
    } catch (IOException e) {
      return false;
    }
  }

  private boolean canRead(long offset) {
    try {
      return read(file, reader, offset, 1) != null;
    } catch (IOException e) {
      return false;
    }
  }

  private static byte[] read(FileChannel file, Reader reader, long offset, int length)
      throws IOException {
    ByteBuffer into = ByteBuffer.allocate(length);
    while (into.hasRemaining()) {
      if (reader.read(file, into, offset + into.position()) < 0) {
        return null;
      }
    }
    return into.array();
  }

  public boolean isBad(int slot) {
    return bad.get(slot);
  }

  public void sync() throws IOException {
    file.force(false);
  }

  /**
   * Gives the free end back to the disk, but for an extent that the next writes would ask for
   * again.
   */
  public void shrink() throws IOException {
    file.truncate(offset(taken.length() + 16));
  }

  /** To the last taken slot. What a cut file has lost then fails its checksum. */
  public void extend() throws IOException {
    long end = offset(taken.length());
    if (file.size() < end) {
      file.write(ByteBuffer.allocate(1), end - 1);
    }
  }

  public long freeBytes() throws IOException {
    return Math.max(0, file.size() - offset(count));
  }

  static long offset(int slot) {
    return (long) slot * Blocks.SIZE;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
