package dev.troupe.mapreduce.task.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.packing.ArrayInput;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Goes over the local input of a map task: one split, or the {@linkplain FileList bundle} of many
 * small files. Readers get each as a plain stream, whether or not the file is packed.
 */
public final class MapInput implements AutoCloseable {

  /** Stands for the length of a packed file's content, which is known only at its end. */
  private static final long UNKNOWN_LENGTH = 1L << 60;

  private static final int BUFFER = 64 << 10;

  private final MapTask task;
  private final JobSpec job;
  private final LocalFile local;

  /** Null unless the task has many files. */
  private final DataInputStream bundle;

  /** Whether the readers' bytes are those of the local file. */
  private final boolean plain;

  private final long total;
  private InputStream blocks = InputStream.nullInputStream();
  private InputStream content = InputStream.nullInputStream();
  private InputPiece piece;
  private boolean begun;

  private MapInput(MapTask task) throws IOException {
    this.task = task;
    job = task.job();
    boolean shared = FileList.isList(task.split());
    plain = !shared && !Packing.isPacked(job, task.head());
    boolean isCopy = !task.input().endsWith(ReplicaRange.INPUT);
    total =
        plain
            ? task.split().length()
            : isCopy ? Files.size(task.input()) : task.split().fileLength();
    local = new LocalFile(ReplicaRange.open(task.input()));
    bundle = shared ? new DataInputStream(new BufferedInputStream(local, BUFFER)) : null;
  }

  public static MapInput open(MapTask task) {
    try {
      return new MapInput(task);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** Goes to the next piece; false after the last one. */
  public boolean next() {
    try {
      content.close();
      return bundle == null ? nextOfSplit() : nextOfBundle();
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  public InputPiece piece() {
    return piece;
  }

  /** How much there is to do, in the unit of {@link #done}. */
  public long total() {
    return total;
  }

  /** How much is done when the current piece's reader has read so many bytes. */
  public long done(long bytesRead) {
    return plain ? bytesRead : local.position;
  }

  private boolean nextOfSplit() throws IOException {
    if (begun) {
      return false;
    }
    begun = true;
    refuse(Packing.refusal(job, task.split().path(), task.head()));
    if (!plain && task.split().start() > 0) {
      return false;
    }
    piece = plainOrUnpacked(task.split(), task.head(), local);
    return true;
  }

  private boolean nextOfBundle() throws IOException {
    // A reader may stop before the end of its file.
    if (blocks.read() >= 0) {
      blocks.transferTo(OutputStream.nullOutputStream());
    }
    bundle.mark(1);
    if (bundle.read() < 0) {
      return false;
    }
    bundle.reset();
    String path = new String(bundle.readNBytes(bundle.readInt()), UTF_8);
    Split file = FileList.whole(path, bundle.readLong());
    blocks = new Blocks();
    PushbackInputStream in = new PushbackInputStream(blocks, PackedFormat.HEAD);
    byte[] head = peek(in);
    refuse(Packing.refusal(job, path, head));
    piece = plainOrUnpacked(file, head, in);
    return true;
  }

  private InputPiece plainOrUnpacked(Split split, byte[] head, InputStream in) throws IOException {
    if (!Packing.isPacked(job, head)) {
      return new InputPiece(split, head, in);
    }
    content = Packing.unpack(job, split, head, in);
    return unpacked(job, split.path(), content);
  }

  static InputPiece unpacked(JobSpec job, String path, InputStream content) throws IOException {
    PushbackInputStream unpacked = new PushbackInputStream(content, PackedFormat.HEAD);
    byte[] contentHead = peek(unpacked);
    refuse(Packing.refusalOfContent(job, path, contentHead));
    return new InputPiece(FileList.whole(path, UNKNOWN_LENGTH), contentHead, unpacked);
  }

  static byte[] peek(PushbackInputStream in) throws IOException {
    byte[] head = in.readNBytes(PackedFormat.HEAD);
    in.unread(head);
    return head;
  }

  static void refuse(Optional<String> why) {
    if (why.isPresent()) {
      throw new FaultException(Fault.of(Fault.Kind.BAD_INPUT, why.get()));
    }
  }

  @Override
  public void close() {
    try (local) {
      content.close();
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** Its errors are the disk's, so that whoever unpacks it does not take them for damage. */
  private static final class LocalFile extends ArrayInput {
    private final InputStream in;
    private long position;

    LocalFile(InputStream in) {
      this.in = in;
    }

    @Override
    protected int fill(byte[] bytes, int offset, int length) {
      try {
        int count = in.read(bytes, offset, length);
        position += Math.max(0, count);
        return count;
      } catch (IOException e) {
        throw FaultException.disk(e);
      }
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }

  /** The content of one file in the bundle. */
  private final class Blocks extends ArrayInput {
    private int left;
    private boolean ended;

    @Override
    protected int fill(byte[] bytes, int offset, int length) {
      try {
        if (left == 0 && !ended) {
          left = bundle.readInt();
          ended = left == 0;
        }
        if (ended) {
          return -1;
        }
        int count = bundle.read(bytes, offset, Math.min(length, left));
        if (count < 0) {
          throw new EOFException("the task's input is cut off");
        }
        left -= count;
        return count;
      } catch (IOException e) {
        throw FaultException.disk(e);
      }
    }
  }
}
