package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.AlignedOutput;
import dev.troupe.mapreduce.task.FaultException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;

/** Writes a run, partition by partition. */
final class RunWriter implements AutoCloseable {

  private final Path file;
  private final OutputStream out;
  private final Deflater deflater;
  private final List<Long> lengths = new ArrayList<>();
  private SegmentWriter segment;

  RunWriter(Path file, boolean deflate) {
    this.file = file;
    try {
      out = new AlignedOutput(file);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
    deflater = deflate ? new Deflater(Deflater.BEST_SPEED) : null;
    segment = new SegmentWriter(out, deflater);
  }

  /** Ends the partition that is being written, and begins the next. */
  void nextPartition() {
    try {
      lengths.add(segment.finish());
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
    segment = new SegmentWriter(out, deflater);
  }

  /** Ends all partitions before this one. */
  void skipTo(int partition) {
    while (lengths.size() < partition) {
      nextPartition();
    }
  }

  /** Copies a range of whole {@link Items}. */
  void items(byte[] items, int from, int to) {
    try {
      segment.items(items, from, to);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  void key(byte[] bytes, int offset, int length) {
    try {
      segment.key(bytes, offset, length);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  void value(byte[] bytes, int offset, int length) {
    try {
      segment.value(bytes, offset, length);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** What was written, when it is closed. */
  Run run() {
    return new Run(file, 0, List.copyOf(lengths), Run.OWN);
  }

  @Override
  public void close() {
    if (deflater != null) {
      deflater.end();
    }
    FaultException.close(out);
  }
}
