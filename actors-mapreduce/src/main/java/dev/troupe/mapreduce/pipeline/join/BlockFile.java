package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.task.FaultException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.stream.LongStream;

/** Keeps blocks on the local disk until it is closed. They can be read any number of times. */
final class BlockFile implements AutoCloseable {
  private final Path path;
  private final RandomAccessFile file;
  private long count;

  BlockFile(Path folder) {
    try {
      path = Files.createTempFile(folder, "bucket-", "");
      file = new RandomAccessFile(path.toFile(), "rw");
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** Only before the first {@link #read}. */
  void add(byte[] block) {
    try {
      file.write(
          ByteBuffer.allocate(Integer.BYTES + block.length)
              .putInt(block.length)
              .put(block)
              .array());
      count++;
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** The blocks from the first one on. It ends the use of an earlier iterator. */
  Iterator<byte[]> read() {
    return LongStream.range(0, count).mapToObj(this::block).iterator();
  }

  private byte[] block(long number) {
    try {
      if (number == 0) {
        file.seek(0);
      }
      byte[] length = new byte[Integer.BYTES];
      file.readFully(length);
      byte[] block = new byte[ByteBuffer.wrap(length).getInt()];
      file.readFully(block);
      return block;
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  @Override
  public void close() {
    try {
      file.close();
      Files.delete(path);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }
}
