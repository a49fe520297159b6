package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.task.check.InputCheck.Source;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.input.MapInput;
import dev.troupe.mapreduce.task.input.Packing;
import dev.troupe.mapreduce.task.input.RecordLines;
import dev.troupe.mapreduce.task.input.RecordReader;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.pekko.annotation.InternalApi;

/**
 * Finds bounds for a {@link RangePartitioner}: the job's mapper runs over some short pieces of the
 * input, and the keys that it emits are divided evenly. Whoever starts a job does this before.
 */
@InternalApi
public final class KeySample {

  private static final int PIECES = 32;
  private static final int PIECES_PER_RANGE = 3;
  private static final int PIECE_BYTES = 64 << 10;
  private static final int MAX_KEYS = 200_000;

  /** More than all pieces, so that the mapper stops before the record that is cut off. */
  private static final int BEGINNING_BYTES = 2 * PIECES * PIECE_BYTES;

  /** Of the files that are no longer than a piece. */
  private static final int MAX_SMALL_FILES = 256;

  /** Keys that begin with so many equal bytes may stay together. */
  private static final int BOUND_BYTES = 64;

  private KeySample() {}

  /** Whether the job needs bounds that it does not have yet. */
  public static boolean isNeeded(JobSpec job) {
    return job.partitioner().filter(RangePartitioner.class.getName()::equals).isPresent()
        && !job.parameters().containsKey(RangePartitioner.BOUNDS);
  }

  /**
   * Map tasks over pieces of these files. Where a file can be read only from its beginning, one
   * task stands for all its pieces, and is in the list that often.
   *
   * @param folder takes the tasks' input
   */
  public static List<MapTask> samples(JobSpec job, InputListing input, Source source, Path folder)
      throws IOException {
    List<MapTask> samples = new ArrayList<>();
    Map<String, MapTask> beginnings = new HashMap<>();
    // Bounds only balance the ranges, so a folder's name is reason enough to pass over a file.
    InputFilter filter = InputFilter.of(job);
    List<Split> read =
        input.files().stream()
            .filter(file -> !filter.excludesFolder(file.path()))
            .map(file -> FileList.whole(file.path(), file.length()))
            .toList();
    for (Split piece : pieces(read, piecesFor(job))) {
      MapTask task = beginnings.get(piece.path());
      if (task == null) {
        task = sample(job, piece, source, folder, samples.size());
      }
      if (takesBeginning(job, task.head())) {
        beginnings.put(piece.path(), task);
      }
      samples.add(task);
    }
    return samples;
  }

  private static MapTask sample(JobSpec job, Split piece, Source source, Path folder, int number)
      throws IOException {
    byte[] head = source.head(job, piece);
    long first = Packing.isPacked(job, head) ? Packing.firstBlockBytes(head) : BEGINNING_BYTES;
    Split split =
        takesBeginning(job, head)
            ? FileList.whole(piece.path(), Math.min(piece.fileLength(), first))
            : piece;
    if (isParquet(job, head)) {
      // A split of no bytes asks for the beginning of the row group that lies there.
      split = new Split(piece.path(), piece.start(), piece.start(), piece.fileLength());
    }
    Path input = Files.createTempFile(folder, "sample-", "");
    source.copy(job, split, head, input);
    AttemptId id = new AttemptId("sample", TaskId.map(number), 0);
    return new MapTask(id, job, split, input, head, List.of(), folder, Optional.empty());
  }

  private static boolean isParquet(JobSpec job, byte[] head) {
    return TableInput.binaryFormat(job, head).filter(BinaryFormat.PARQUET::equals).isPresent();
  }

  private static boolean takesBeginning(JobSpec job, byte[] head) {
    return Packing.isPacked(job, head)
        || InputKinds.readsFromStart(job, head)
        || RecordLines.isHead(head);
  }

  /** About so many short splits, spread evenly over those of the job. */
  static List<Split> pieces(List<Split> splits, int wanted) {
    long total = splits.stream().mapToLong(Split::length).sum();
    long step = Math.max(PIECE_BYTES, total / wanted);
    List<Split> pieces =
        piecesOfLarge(splits.stream().filter(split -> !isSmall(split)).toList(), step);
    // Small files are taken whole, and the same share of them.
    List<Split> small =
        splits.stream().filter(split -> isSmall(split) && split.length() > 0).toList();
    long count = Math.min(MAX_SMALL_FILES, ((long) small.size() * PIECE_BYTES + step - 1) / step);
    for (long i = 0; i < count; i++) {
      pieces.add(small.get((int) (i * small.size() / count)));
    }
    return pieces;
  }

  /** Each piece is a request that the job waits for, and few ranges need only a few. */
  private static int piecesFor(JobSpec job) {
    return (int) Math.min(PIECES, Math.max(1, (long) PIECES_PER_RANGE * job.reducers()));
  }

  private static boolean isSmall(Split split) {
    return split.fileLength() <= PIECE_BYTES;
  }

  private static List<Split> piecesOfLarge(List<Split> splits, long step) {
    List<Split> pieces = new ArrayList<>();
    long next = 0;
    long before = 0;
    for (Split split : splits) {
      for (; next < before + split.length(); next += step) {
        long start = split.start() + next - before;
        long end = Math.min(split.fileLength(), start + PIECE_BYTES);
        pieces.add(new Split(split.path(), start, end, split.fileLength()));
      }
      before += split.length();
    }
    return pieces;
  }

  /** The job with bounds, found from map tasks over the pieces; their folders stay empty. */
  public static JobSpec withBounds(JobSpec job, List<MapTask> samples, JobClasses classes)
      throws TaskFailure {
    List<byte[]> keys = new ArrayList<>();
    // By identity: a record's first hashCode would take 40 ms of a command's start.
    IdentityHashMap<MapTask, Integer> times = new IdentityHashMap<>();
    samples.forEach(sample -> times.merge(sample, 1, Integer::sum));
    for (MapTask sample : samples) {
      Integer pieces = times.remove(sample);
      if (pieces == null) {
        continue;
      }
      int max = pieces * (MAX_KEYS / Math.max(PIECES, samples.size()));
      TaskStatus status = TaskStatus.local();
      status.begin(0);
      AtomicReference<String> record = new AtomicReference<>("");
      try {
        TaskFaults.guard(
            job,
            "mapper " + job.mapper(),
            status,
            () -> keys.addAll(keys(sample, pieces, max, classes.of(sample.job()), status, record)));
      } catch (TaskFailure e) {
        throw MapRun.at(MapRun.place(sample.split().path(), record.get()), e);
      }
    }
    return job.withParameter(
        RangePartitioner.BOUNDS, RangePartitioner.parameter(bounds(keys, job.reducers())));
  }

  private static List<byte[]> keys(
      MapTask task,
      int pieces,
      int max,
      JobClasses classes,
      TaskStatus status,
      AtomicReference<String> failedOn)
      throws Exception {
    Parameters parameters = new Parameters(task.job().parameters());
    Codec<Object> codec = classes.keys();
    ByteSink bytes = new ByteSink(InputParameters.maxRecord(parameters));
    List<byte[]> keys = new ArrayList<>();
    TaskContext context =
        new TaskContext(parameters, task.split().path(), task.folder(), new Tally(), status) {
          @Override
          void take(Object key, Object value) {
            bytes.clear();
            codec.write(key, bytes);
            if (keys.size() < max) {
              keys.add(Arrays.copyOf(bytes.array(), Math.min(bytes.length(), BOUND_BYTES)));
            }
          }
        };
    boolean cutOff = takesBeginning(task.job(), task.head()) || isParquet(task.job(), task.head());
    try (MapInput input = MapInput.open(task)) {
      if (goesOn(input::next, cutOff)) {
        BadInput bad = new BadInput(task.split().path(), task.job().skipBadRecords());
        try (RecordReader<?, ?> reader = classes.reader(task, input.piece(), bad)) {
          Mapper<Object, Object, Object, Object> mapper = classes.mapper();
          mapper.begin(context);
          long maxBytes = cutOff ? (long) pieces * PIECE_BYTES : Long.MAX_VALUE;
          while (reader.bytesRead() <= maxBytes && goesOn(reader::next, cutOff)) {
            try {
              mapper.map(reader.key(), reader.value(), context);
            } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
              if (!task.job().skipBadRecords()) { // else the map task skips the record, or fails
                failedOn.set(reader.where());
                throw e;
              }
            }
          }
          mapper.end(context);
        }
      }
    }
    return keys;
  }

  /**
   * The beginning of a file may end within a record. If the file itself is bad, its map task says
   * so.
   */
  private static boolean goesOn(BooleanSupplier next, boolean cutOff) {
    try {
      return next.getAsBoolean();
    } catch (FaultException e) {
      if (cutOff && e.fault().kind() == Fault.Kind.BAD_INPUT) {
        return false;
      }
      throw e;
    }
  }

  /** Divides the keys among so many ranges; there are fewer bounds where keys are too alike. */
  static List<byte[]> bounds(List<byte[]> keys, int ranges) {
    List<byte[]> sorted = new ArrayList<>(keys);
    sorted.sort(Arrays::compareUnsigned);
    List<byte[]> bounds = new ArrayList<>();
    for (int i = 1; i < ranges && !sorted.isEmpty(); i++) {
      byte[] bound = sorted.get((int) ((long) i * sorted.size() / ranges));
      if (bounds.isEmpty() || !Arrays.equals(bounds.get(bounds.size() - 1), bound)) {
        bounds.add(bound);
      }
    }
    return bounds;
  }
}
