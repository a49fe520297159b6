package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.task.AttemptScoped.Scope;
import dev.troupe.mapreduce.task.join.JoinTypes;
import dev.troupe.mapreduce.task.output.OutputRing;
import dev.troupe.mapreduce.task.output.PairWriter;
import dev.troupe.mapreduce.task.skipped.SkippedRecords;
import dev.troupe.mapreduce.task.sort.MergedSegments;
import dev.troupe.mapreduce.task.sort.Run;
import dev.troupe.mapreduce.task.sort.SortSettings;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/** Runs a reduce task in the thread that calls it (§3.1, steps 5 and 6). */
@InternalApi
public final class ReduceRun {

  private final ReduceTask task;
  private final JobClasses classes;
  private final EngineSettings settings;
  private final TaskStatus status;
  private final Tally tally = new Tally();
  private final Parameters parameters;
  private final SkippedRecords skipped;
  private long bytesRead;
  private long emitted;

  private ReduceRun(
      ReduceTask task, JobClasses classes, EngineSettings settings, TaskStatus status) {
    this.task = task;
    this.classes = classes;
    this.settings = settings;
    this.status = status;
    parameters = new Parameters(task.job().parameters());
    skipped = new SkippedRecords(task.folder(), task.job());
  }

  /** Runs the task; whatever goes wrong is a {@link TaskFailure}. */
  public static ReduceResult run(
      ReduceTask task, JobClasses classes, EngineSettings settings, TaskStatus status)
      throws TaskFailure {
    status.begin(task.segments().stream().mapToLong(ReduceTask.Segment::length).sum());
    return TaskFaults.guard(
        task.job(),
        "reducer " + JoinTypes.classOf(task.job()).orElse(task.job().reducer()),
        status,
        () -> new ReduceRun(task, classes, settings, status).run());
  }

  private ReduceResult run() throws Exception {
    // A worker that saves the output as it comes has made a ring for it.
    OutputRing ring = OutputRing.in(task.folder());
    boolean toRing = ring.exists();
    Path output = toRing ? ring.path() : task.folder().resolve("reduce-output");
    PairWriter<Object, Object> writer =
        classes.writer(
            task.job(),
            () ->
                toRing ? new AlignedOutput(ring.writer(status::paused)) : new AlignedOutput(output),
            output,
            settings,
            status);
    try (writer;
        skipped;
        MergedSegments segments = new MergedSegments(runs(), sortSettings())) {
      Emitter emitter = new Emitter(writer);
      TaskContext context =
          new TaskContext(parameters, "", task.folder(), tally, status) {
            @Override
            void take(Object key, Object value) {
              emitter.emit(key, value);
            }
          };
      Reducer<Object, Object, Object, Object> reducer = classes.reducer();
      Scope scope = new Scope(task.id(), task.job(), task.folder(), Optional.empty());
      AttemptScoped scoped = AttemptScoped.open(reducer, scope);
      try (scoped) {
        reduceAll(reducer, KeyGroups.of(segments, classes), context, emitter);
      }
    }
    tally.add(Counters.REDUCE_INPUT_BYTES, status.progress().total());
    tally.add(Counters.REDUCE_OUTPUT_RECORDS, emitted);
    tally.add(Counters.REDUCE_OUTPUT_BYTES, writer.length());
    return new ReduceResult(output, writer.length(), tally.counters());
  }

  private void reduceAll(
      Reducer<Object, Object, Object, Object> reducer,
      KeyGroups segments,
      TaskContext context,
      Emitter emitter)
      throws Exception {
    Codec<Object> keys = UndecodedText.ifUnread(task.job(), classes.keys());
    Codec<Object> values = classes.values();
    ByteSource source = new ByteSource();
    Set<Long> skip = new HashSet<>(task.skip());
    long key = 0;
    long records = 0;
    reducer.begin(context);
    for (; segments.nextKey(); key++) {
      status.record(key);
      source.set(segments.key().array(), 0, segments.key().length());
      if (!skip.isEmpty() && skip.contains(key)) {
        skipped.addDeadly("", placeOfKey(source, key), key);
        continue;
      }
      ValueStream stream = new ValueStream(values, segments.values());
      reducer.reduce(keys.read(source), stream, context);
      emitter.check();
      records += stream.count();
    }
    status.record(-1);
    reducer.end(context);
    emitter.check();
    tally.add(Counters.REDUCE_INPUT_KEYS, key - skipped.count());
    tally.add(Counters.REDUCE_INPUT_RECORDS, records);
    if (skipped.count() > 0) {
      tally.add(Counters.SKIPPED_RECORDS, skipped.count());
    }
  }

  /** The key's own constructor may be what has failed. */
  private String placeOfKey(ByteSource source, long number) {
    try {
      return "the key " + PlainText.of(classes.keys().read(source));
    } catch (RuntimeException unreadable) {
      return "key number " + number + " of " + task.id().task();
    }
  }

  private List<Run> runs() {
    return task.segments().stream()
        .filter(segment -> segment.length() > 0)
        .map(
            segment ->
                new Run(segment.file(), segment.offset(), List.of(segment.length()), segment.map()))
        .toList();
  }

  private SortSettings sortSettings() {
    return new SortSettings(
        task.folder(), 1, 0, settings.mergeFanIn(), settings.deflate(), this::onRead);
  }

  private void onRead(long bytes) {
    bytesRead += bytes;
    status.done(bytesRead);
  }

  /** What the reducer emits, on its way into the output file. */
  private final class Emitter {
    private final PairWriter<Object, Object> writer;
    private FaultException broken;

    Emitter(PairWriter<Object, Object> writer) {
      this.writer = writer;
    }

    void emit(Object key, Object value) {
      try {
        writer.write(key, value);
      } catch (FaultException e) {
        // Something may be lost by now, and a reducer may catch what it likes.
        broken = e;
        throw e;
      }
      emitted++;
    }

    void check() {
      if (broken != null) {
        throw broken;
      }
    }
  }
}
