package dev.troupe.mapreduce.task.output;

import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import java.io.IOException;
import java.io.OutputStream;

/** A file that is written from its beginning to its end, in large pieces. */
final class OutputFile implements AutoCloseable {

  private final OutputStream out;
  private long length;

  OutputFile(Target target, OutputPacking packing) {
    try {
      out = packing.around(target.open());
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  void write(byte[] bytes, int count) {
    try {
      out.write(bytes, 0, count);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
    length += count;
  }

  long length() {
    return length;
  }

  @Override
  public void close() {
    FaultException.close(out);
  }
}
