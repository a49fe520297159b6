package dev.troupe.mapreduce.task.output;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.commons.io.function.Uncheck;

/**
 * A ring buffer in a file, through which a reduce task hands its output to its worker piece by
 * piece. Writing over cached pages costs a fraction of filling new ones, and the output needs no
 * space on the local disk. The worker gives up by deleting the file.
 *
 * <pre>
 * file:  a head for each slot | nothing, up to SLOTS_BEGIN | the slots, of one piece each
 * head:  FREE or FULL 1 | the piece's length 4
 * </pre>
 *
 * <p>A slot is the task's while it is free, and the worker's while it is full. That mark is one
 * byte, and is written and read by itself, so nobody sees half of it. Beyond the file's end all is
 * free.
 */
public record OutputRing(Path path) {

  static final int SLOTS = 8;

  private static final int HEAD = 1 + Integer.BYTES;
  private static final int SLOTS_BEGIN = GfsLimits.PIECE;
  private static final byte FREE = 0;
  private static final byte FULL = 1;

  /** The writer's pause grows from one millisecond up to this. */
  private static final long LAST_PAUSE_MILLIS = 8;

  /** The ring of the task that has this folder. */
  public static OutputRing in(Path folder) {
    return new OutputRing(folder.resolve("output-ring"));
  }

  /** Makes it, so that the task uses it. */
  public void create() throws IOException {
    Files.createFile(path);
  }

  public boolean exists() {
    return Files.exists(path);
  }

  /** Deletes it, so that the task's next piece fails. */
  public void giveUp() {
    Uncheck.run(() -> Files.deleteIfExists(path));
  }

  /** The pieces from this number on that are there, up to half the ring. Their slots are freed. */
  public List<byte[]> take(long first) throws IOException {
    List<byte[]> pieces = new ArrayList<>();
    try (FileChannel file = open()) {
      for (long number = first; number < first + SLOTS / 2 && isFull(file, number); number++) {
        int length = read(file, head(number) + 1, Integer.BYTES).getInt(0);
        if (length <= 0 || length > GfsLimits.PIECE) {
          throw new IOException(path + " has a piece of " + length + " bytes");
        }
        pieces.add(read(file, slot(number), length).array());
        mark(file, number, FREE);
      }
    }
    return pieces;
  }

  /**
   * The task's end of it. All pieces but the last are whole.
   *
   * @param paused is told of each pause for a free slot how many there were in a row, and then 0
   */
  public WritableByteChannel writer(LongConsumer paused) throws IOException {
    return new Writer(open(), paused);
  }

  private FileChannel open() throws IOException {
    return FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static long head(long number) {
    return number % SLOTS * HEAD;
  }

  private static long slot(long number) {
    return SLOTS_BEGIN + number % SLOTS * GfsLimits.PIECE;
  }

  private static boolean isFull(FileChannel file, long number) throws IOException {
    ByteBuffer mark = ByteBuffer.allocate(1);
    return file.read(mark, head(number)) == 1 && mark.get(0) == FULL;
  }

  private static void mark(FileChannel file, long number, byte mark) throws IOException {
    write(file, head(number), ByteBuffer.wrap(new byte[] {mark}));
  }

  private ByteBuffer read(FileChannel file, long at, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (file.read(bytes, at + bytes.position()) < 0) {
        throw new IOException(path + " ends within a piece");
      }
    }
    return bytes;
  }

  private static void write(FileChannel file, long at, ByteBuffer bytes) throws IOException {
    for (long next = at; bytes.hasRemaining(); ) {
      next += file.write(bytes, next);
    }
  }

  private final class Writer implements WritableByteChannel {
    private final FileChannel file;
    private final LongConsumer paused;

    /** The piece that is being written, and how many bytes it has. */
    private long number;

    private int length;

    Writer(FileChannel file, LongConsumer paused) {
      this.file = file;
      this.paused = paused;
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
      if (length == 0) {
        awaitSlot();
      }
      int count = Math.min(bytes.remaining(), GfsLimits.PIECE - length);
      OutputRing.write(file, slot(number) + length, bytes.slice(bytes.position(), count));
      bytes.position(bytes.position() + count);
      length += count;
      if (length == GfsLimits.PIECE) {
        handOver();
      }
      return count;
    }

    /** The worker takes a piece or gives up within GFS' time limit. */
    private void awaitSlot() throws IOException {
      for (long pauses = 1; exists(); pauses++) {
        if (!isFull(file, number)) {
          paused.accept(0);
          return;
        }
        paused.accept(pauses);
        try {
          Thread.sleep(Math.min(pauses, LAST_PAUSE_MILLIS));
        } catch (InterruptedException e) {
          file.close();
          Thread.currentThread().interrupt();
          throw new ClosedByInterruptException();
        }
      }
      throw new IOException("the worker has given up the task's output");
    }

    private void handOver() throws IOException {
      OutputRing.write(
          file, head(number) + 1, ByteBuffer.allocate(Integer.BYTES).putInt(0, length));
      mark(file, number, FULL);
      number++;
      length = 0;
    }

    @Override
    public boolean isOpen() {
      return file.isOpen();
    }

    @Override
    public void close() throws IOException {
      try (file) {
        if (length > 0 && file.isOpen()) {
          handOver();
        }
      }
    }
  }
}
