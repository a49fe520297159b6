package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.task.AttemptScoped.Scope;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.Lines;
import dev.troupe.mapreduce.task.input.MapInput;
import dev.troupe.mapreduce.task.input.RecordReader;
import dev.troupe.mapreduce.task.rows.RowReader;
import dev.troupe.mapreduce.task.skipped.SkippedRecords;
import dev.troupe.mapreduce.task.sort.Run;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Convert;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.annotation.InternalApi;

/** Runs a map task in the thread that calls it (§3.1, steps 3 and 4). */
@InternalApi
public final class MapRun {

  private final MapTask task;
  private final JobClasses classes;
  private final TaskStatus status;
  private final Tally tally = new Tally();
  private final Parameters parameters;
  private final MapSink output;
  private final Set<Long> skip;
  private final SkippedRecords skipped;

  /** How many records the readers have given so far, over all files of the task. */
  private long records;

  /** How many of those were left out. */
  private long leftOut;

  /** A {@link WholeTaskMapper} that has begun, and its context; else null. */
  private Mapper<Object, Object, Object, Object> shared;

  private TaskContext ofShared;

  private MapRun(MapTask task, JobClasses classes, EngineSettings settings, TaskStatus status)
      throws Exception {
    this.task = task;
    this.classes = classes;
    this.status = status;
    JobSpec job = task.job();
    parameters = new Parameters(job.parameters());
    output =
        job.isMapOnly()
            ? new DirectOutput(task, classes, settings, tally, status)
            : new MapOutput(task, classes, settings, parameters, tally, status);
    skip = new HashSet<>(task.skip());
    skipped = new SkippedRecords(task.folder(), job);
  }

  /** Runs the task; whatever goes wrong is a {@link TaskFailure}. */
  public static MapResult run(
      MapTask task, JobClasses classes, EngineSettings settings, TaskStatus status)
      throws TaskFailure {
    status.begin(task.split().length());
    AtomicReference<String> place = new AtomicReference<>("");
    try {
      return TaskFaults.guard(
          task.job(),
          "mapper " + task.job().mapper(),
          status,
          () -> {
            MapRun run = new MapRun(task, classes.of(task.job()), settings, status);
            try (run.output;
                run.skipped) {
              return run.run(place);
            }
          });
    } catch (TaskFailure e) {
      throw at(place.get(), e);
    }
  }

  static String place(String file, String record) {
    return " (in " + file + (record.isEmpty() ? "" : ", " + record) + ")";
  }

  /** Adds the place in the input to a failure of user code; other failures have their own. */
  static TaskFailure at(String place, TaskFailure failure) {
    Fault fault = failure.fault();
    if (fault.kind() != Fault.Kind.USER_CODE) {
      return failure;
    }
    return new TaskFailure(
        new Fault(fault.kind(), fault.text() + place, fault.trace(), fault.record(), fault.map()),
        failure.getCause());
  }

  /** Keeps {@code place} at the current file, and at the record on which the mapper fails. */
  private MapResult run(AtomicReference<String> place) throws Exception {
    tally.add(Counters.MAP_INPUT_BYTES, 0);
    try (MapInput input = MapInput.open(task)) {
      status.begin(input.total());
      while (input.next()) {
        place.set(place(input.piece().split().path(), ""));
        map(input, place);
      }
    }
    place.set("");
    if (shared != null) {
      shared.end(ofShared);
    }
    Run run = output.finish();
    tally.add(Counters.MAP_INPUT_RECORDS, records - leftOut);
    String input = task.job().parameters().get(MapperInputs.NUMBER);
    if (input != null) {
      tally.add(Counters.OF_INPUT + input, tally.counters().get(Counters.MAP_INPUT_RECORDS));
    }
    if (skipped.count() > 0) {
      tally.add(Counters.SKIPPED_RECORDS, skipped.count());
    }
    return new MapResult(run.file(), run.lengths(), tally.counters());
  }

  /** Each file gets a mapper of its own, which may keep what it knows of that file. */
  private void map(MapInput input, AtomicReference<String> place) throws Exception {
    String file = input.piece().split().path();
    BadInput bad = new BadInput(file, task.job().skipBadRecords());
    bad.onSkip((where, cause) -> skipped.add(file, where, cause));
    TaskContext context =
        new TaskContext(parameters, file, task.folder(), tally, status) {
          @Override
          void take(Object key, Object value) {
            output.emit(key, value);
          }
        };
    Mapper<Object, Object, Object, Object> mapper = shared != null ? shared : classes.mapper();
    Scope scope =
        new Scope(task.id(), task.job(), task.folder(), Optional.of(input.piece().split()));
    AttemptScoped scoped = AttemptScoped.open(mapper, scope);
    try (scoped;
        RecordReader<?, ?> reader = classes.reader(task, input.piece(), bad)) {
      LineMapper ofBytes = reader instanceof Lines lines ? ofBytes(mapper, lines) : null;
      if (shared == null) {
        mapper.begin(context);
      }
      if (shared == null && mapper instanceof WholeTaskMapper) {
        shared = mapper;
        ofShared = context;
      }
      boolean hasKeys = true;
      if (mapper instanceof WholeTaskMapper<?, ?, ?, ?> whole && reader instanceof RowReader rows) {
        whole.sieve().ifPresent(rows::sift);
        hasKeys = false;
      }
      while (reader.next()) {
        status.record(records);
        if (skip.isEmpty() || !skip.contains(records)) {
          if (ofBytes != null) {
            ofBytes.map((Lines) reader);
          } else {
            try {
              mapper.map(hasKeys ? reader.key() : null, reader.value(), context);
            } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
              if (!isMisfit(mapper, e)) {
                place.set(place(file, reader.where()));
                throw e;
              }
              leftOut++;
              skipped.add(file, reader.where(), e.getMessage());
            }
          }
        } else {
          leftOut++;
          skipped.addDeadly(file, reader.where(), records);
        }
        output.check();
        records++;
        status.done(input.done(reader.bytesRead()));
      }
      status.record(-1);
      tally.add(Counters.MAP_INPUT_BYTES, reader.bytesRead());
      if (shared == null) {
        mapper.end(context);
      }
    }
    status.alive();
    bad.counters().forEach(tally::add);
  }

  /** What does the mapper's work on a line's bytes; null if the mapper needs a String. */
  private LineMapper ofBytes(Object mapper, Lines lines) {
    if (mapper instanceof LineMapper own) {
      lines.keepMalformed();
      return own;
    }
    return mapper instanceof Sort.Lines && output instanceof MapOutput sorted && sorted.takesLines()
        ? sorted::emitLine
        : null;
  }

  /** A conversion refuses a row before it writes any of it, so skipping needs no new attempt. */
  private boolean isMisfit(Object mapper, Throwable thrown) {
    return task.job().skipBadRecords()
        && mapper instanceof Convert.Copy
        && thrown instanceof BadValue;
  }
}
