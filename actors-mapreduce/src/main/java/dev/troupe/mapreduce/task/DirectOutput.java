package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.task.output.PairWriter;
import dev.troupe.mapreduce.task.sort.Run;
import java.nio.file.Path;
import java.util.List;

/** What the mapper of a map-only job emits: a file of the job's output, in the order of emits. */
final class DirectOutput implements MapSink {

  private final Path file;
  private final PairWriter<Object, Object> writer;
  private final Tally tally;
  private FaultException broken;
  private long records;
  private boolean closed;

  DirectOutput(
      MapTask task, JobClasses classes, EngineSettings settings, Tally tally, TaskStatus status) {
    this.tally = tally;
    file = task.folder().resolve("map-output");
    writer = classes.writer(task.job(), () -> new AlignedOutput(file), file, settings, status);
  }

  @Override
  public void emit(Object key, Object value) {
    try {
      writer.write(key, value);
    } catch (FaultException e) {
      broken = e;
      throw e;
    }
    records++;
  }

  @Override
  public void check() {
    if (broken != null) {
      throw broken;
    }
  }

  @Override
  public Run finish() {
    check();
    close();
    tally.add(Counters.MAP_OUTPUT_RECORDS, records);
    tally.add(Counters.MAP_OUTPUT_BYTES, writer.length());
    return new Run(file, 0, List.of(), Run.OWN);
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      writer.close();
    }
  }
}
