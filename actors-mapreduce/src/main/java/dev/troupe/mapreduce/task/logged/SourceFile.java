package dev.troupe.mapreduce.task.logged;

import static dev.troupe.mapreduce.task.logged.LogSource.await;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.table.RandomInput;
import java.io.IOException;

/** A file that is read from its source piece by piece, in the calling thread. */
public record SourceFile(LogSource source, String path, long length, long fileId)
    implements RandomInput {
  private static final int PIECE = 1 << 20;

  @Override
  public void read(long offset, byte[] into, int at, int count) {
    for (int done = 0; done < count; ) {
      int size = Math.min(PIECE, count - done);
      System.arraycopy(piece(offset + done, size), 0, into, at + done, size);
      done += size;
    }
  }

  private byte[] piece(long start, int size) {
    Split range = new Split(path, start, start + size, length, fileId);
    try {
      byte[] bytes = await(source.read(range));
      if (bytes.length < size) {
        throw new IOException(path + " has become shorter");
      }
      return bytes;
    } catch (IOException e) {
      throw FaultException.disk(e);
    } catch (RuntimeException e) {
      throw new FaultException(Fault.of(Fault.Kind.DISK, e.getMessage()), e);
    }
  }
}
