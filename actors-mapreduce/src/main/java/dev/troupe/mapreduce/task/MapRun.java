package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.Readers;
import dev.troupe.mapreduce.task.input.RecordReader;
import dev.troupe.mapreduce.task.sort.Run;
import java.util.HashSet;
import java.util.Set;

/** Runs a map task in the thread that calls it (§3.1, steps 3 and 4). */
public final class MapRun {

  private final MapTask task;
  private final JobClasses classes;
  private final TaskStatus status;
  private final Tally tally = new Tally();
  private final BadInput bad;
  private final MapSink output;
  private final TaskContext context;
  private final Set<Long> skip;

  private MapRun(MapTask task, JobClasses classes, EngineSettings settings, TaskStatus status)
      throws Exception {
    this.task = task;
    this.classes = classes;
    this.status = status;
    JobSpec job = task.job();
    Parameters parameters = new Parameters(job.parameters());
    bad = new BadInput(task.split().path(), job.skipBadRecords());
    output =
        job.isMapOnly()
            ? new DirectOutput(task, classes, parameters, tally)
            : new MapOutput(task, classes, settings, parameters, tally, status);
    context = new TaskContext(parameters, task.split().path(), tally, status, output::emit);
    skip = new HashSet<>(task.skip());
  }

  /** Runs the task; whatever goes wrong is a {@link TaskFailure}. */
  public static MapResult run(
      MapTask task, JobClasses classes, EngineSettings settings, TaskStatus status)
      throws TaskFailure {
    status.begin(task.split().length());
    return TaskFaults.guard(
        "mapper " + task.job().mapper(),
        status,
        () -> {
          MapRun run = new MapRun(task, classes.of(task.job()), settings, status);
          try (run.output) {
            return run.run();
          }
        });
  }

  private MapResult run() throws Exception {
    Mapper<Object, Object, Object, Object> mapper = classes.mapper();
    long records = 0;
    try (RecordReader<?, ?> reader =
        Readers.open(
            task.job(),
            task.split(),
            task.input(),
            task.head(),
            bad,
            classes::inputKeys,
            classes::inputValues)) {
      mapper.begin(context);
      while (reader.next()) {
        status.record(records);
        if (skip.isEmpty() || !skip.contains(records)) {
          mapper.map(reader.key(), reader.value(), context);
        }
        output.check();
        records++;
        status.done(reader.bytesRead());
      }
      status.record(-1);
      tally.add(Counters.MAP_INPUT_BYTES, reader.bytesRead());
      mapper.end(context);
    }
    Run run = output.finish();
    long skipped = skippedOf(records) + bad.skipped();
    tally.add(Counters.MAP_INPUT_RECORDS, records + bad.skipped() - skipped);
    if (skipped > 0) {
      tally.add(Counters.SKIPPED_RECORDS, skipped);
    }
    return new MapResult(run.file(), run.lengths(), tally.counters());
  }

  /** How many of so many records were left out. */
  private long skippedOf(long records) {
    return skip.stream().filter(record -> record < records).count();
  }
}
