package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.EngineSettings;
import dev.troupe.mapreduce.task.JobClasses;
import dev.troupe.mapreduce.task.LocalFiles;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapRun;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.ReduceRun;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.TaskStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Runs small jobs in a JVM that waits for a real one, until the JIT compiler has compiled the
 * engine. Each of their tasks is so short that a real one can wait for its end.
 */
final class JitTraining {

  private static final int ROUNDS = 9;
  private static final int MAPS = 3;
  private static final int REDUCERS = 3;
  private static final int INPUT_BYTES = 600 << 10;

  /** Keeps {@link #touchHeap} from filling a small heap. */
  private static final int SPARED_BYTES = 8 << 20;

  /** So small that tables fill up, as those of a real task do. */
  private static final EngineSettings SETTINGS = new EngineSettings(2 << 20, 64, false);

  private final Path folder;
  private final BooleanSupplier goesOn;
  private final List<Split> inputs = new ArrayList<>();

  /** As a real task's: compiled code tells the kinds of buffers apart. */
  private final TaskStatus status = new TaskStatus(ByteBuffer.allocateDirect(TaskStatus.BYTES));

  private JitTraining(Path folder, BooleanSupplier goesOn) {
    this.folder = folder;
    this.goesOn = goesOn;
  }

  /**
   * Leaves no file behind.
   *
   * @param goesOn is asked before each task; once false it stays so
   */
  static void run(BooleanSupplier goesOn) throws IOException, TaskFailure {
    Path folder = Files.createTempDirectory("troupe-training-");
    try {
      new JitTraining(folder, goesOn).run();
    } finally {
      Folders.delete(folder);
    }
  }

  /**
   * Has the system provide the memory that a map task's buffer will take. Its first use otherwise
   * slows a large task, most of all in a virtual machine.
   */
  static void touchHeap(EngineSettings settings) {
    // In the usual heap it is too large for the young generation, so it lies where buffers end up.
    long room = Runtime.getRuntime().freeMemory() / 2 - SPARED_BYTES;
    var unused = new byte[(int) Math.max(0, Math.min(settings.bufferBytes(), room))];
  }

  private void run() throws IOException, TaskFailure {
    for (int map = 0; map < MAPS && goesOn.getAsBoolean(); map++) {
      Path file = folder.resolve("input-" + map);
      long length = Files.size(Files.writeString(file, TrainingJobs.text(INPUT_BYTES, map)));
      // Most real splits begin and end within a line. A task's input begins one byte before its
      // split, so a whole file can only serve a start of 0 or 1.
      inputs.add(new Split(file.toString(), Math.min(map, 1), length - map * 1_000L, length));
    }
    for (int round = 0; round < ROUNDS && goesOn.getAsBoolean(); round++) {
      run(TrainingJobs.COUNTS.get(round % TrainingJobs.COUNTS.size()));
      run(TrainingJobs.SORT);
    }
  }

  private void run(Job job) throws IOException, TaskFailure {
    String bounds = RangePartitioner.parameter(List.of(new byte[] {'f'}, new byte[] {'k'}));
    Map<String, String> parameters =
        Map.of("job.reducers", Integer.toString(REDUCERS), RangePartitioner.BOUNDS, bounds);
    JobSpec spec = JobBuilder.describe(job, List.of("/in"), "/out", parameters, Optional.empty());
    JobClasses classes = new JobClasses(spec, JitTraining.class.getClassLoader());
    List<MapResult> outputs = new ArrayList<>();
    for (int map = 0; map < MAPS && goesOn.getAsBoolean(); map++) {
      outputs.add(MapRun.run(mapTask(spec, map), classes, SETTINGS, status));
    }
    for (int reduce = 0; reduce < REDUCERS && goesOn.getAsBoolean(); reduce++) {
      ReduceRun.run(reduceTask(spec, reduce, outputs), classes, SETTINGS, status);
    }
  }

  private MapTask mapTask(JobSpec spec, int map) throws IOException {
    AttemptId id = new AttemptId("training", TaskId.map(map), 0);
    Split split = inputs.get(map);
    Path input = Path.of(split.path());
    byte[] head = LocalFiles.head(split);
    return new MapTask(id, spec, split, input, head, List.of(), emptied(id), Optional.empty());
  }

  private ReduceTask reduceTask(JobSpec spec, int reduce, List<MapResult> outputs)
      throws IOException {
    List<ReduceTask.Segment> segments = new ArrayList<>();
    for (MapResult map : outputs) {
      segments.add(
          new ReduceTask.Segment(
              segments.size(), map.output(), map.offset(reduce), map.lengths().get(reduce)));
    }
    AttemptId id = new AttemptId("training", TaskId.reduce(reduce), 0);
    return new ReduceTask(id, spec, segments, List.of(), emptied(id), Optional.empty());
  }

  /** A file that is written over would be sent to the disk, by ext4 for one. */
  private Path emptied(AttemptId id) throws IOException {
    Path own = folder.resolve(id.task().toString());
    Folders.delete(own);
    return Files.createDirectory(own);
  }
}
