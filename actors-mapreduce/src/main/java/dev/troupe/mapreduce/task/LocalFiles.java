package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.commit.RunRange;
import dev.troupe.mapreduce.commit.TableCommitter;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.task.check.InputCheck;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.SplitPlan;
import dev.troupe.mapreduce.task.filter.FolderSkipping;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.input.csv.CsvCuts;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.table.RangeCut;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** Input on the local disk in the place of GFS. */
@InternalApi
public final class LocalFiles {

  static final InputCheck.Source PIECES =
      new InputCheck.Source() {
        @Override
        public byte[] head(JobSpec job, Split split) throws IOException {
          return LocalFiles.head(split);
        }

        @Override
        public void copy(JobSpec job, Split split, byte[] head, Path to) throws IOException {
          LocalFiles.copy(job, split, head, to);
        }
      };

  private LocalFiles() {}

  /** The local disk, for a reader of tables. */
  public static LogSource source() {
    return new LocalTree();
  }

  static LoggedInput input(JobSpec job) throws IOException {
    if (job.input() == InputKind.RECORDS) {
      throw new InvalidJobException("files of records are in GFS only");
    }
    job.inputs().forEach(NativeText::fileName);
    LoggedInput input = LogSource.await(LoggedInput.of(new LocalTree(), job));
    for (Entry file : input.listing().files()) {
      Path path = Path.of(file.path());
      if (file.length() == 0 && LocalTree.leadsNowhere(path)) {
        throw new InvalidJobException(
            "%s is a link to %s, which does not exist or cannot be reached"
                .formatted(path, Files.readSymbolicLink(path)));
      }
    }
    return LogSource.await(FolderSkipping.apply(job, input, new LocalTree()::read));
  }

  /**
   * Checks a run's finished output against its range, and gives it its log if it is to have one.
   */
  static void addLog(TableWrite write, Path output) throws IOException {
    if (RunRange.isIn(write.parameters())) {
      try (Stream<Path> all = Files.walk(output)) {
        RunRange.checkLocal(
            write,
            all.filter(Files::isRegularFile)
                .map(part -> "/" + output.relativize(part.getParent()))
                .distinct()
                .toList());
      }
    }
    if (write.log().isPresent()) {
      Map<String, byte[]> log =
          LogSource.await(
              TableCommitter.of(write).firstLog(new LocalTree(), write, output.toString()));
      for (Map.Entry<String, byte[]> file : log.entrySet()) {
        Path path = output.resolve(file.getKey());
        Files.createDirectories(path.getParent());
        Files.write(path, file.getValue());
      }
    }
  }

  /** See {@link ChainRun.Backend#checkInput}. */
  static void check(String input, Optional<Class<?>> row, Map<String, String> parameters)
      throws IOException {
    InputCheck.check(
        LogSource.await(
            LoggedInput.listed(new LocalTree(), List.of(NativeText.fileName(input)), parameters)),
        row,
        parameters,
        PIECES);
  }

  /** A job as its map tasks get it, and a split for each of them. */
  record Tasks(JobSpec job, List<Split> splits) {}

  /**
   * The map tasks of a local run. Each has a file, a part of one, or many small ones.
   *
   * @param folder takes the {@link FileList}
   */
  static Tasks tasks(JobSpec job, InputListing listing, Path folder) throws IOException {
    SplitPlan plan = new SplitPlan(job, listing.files(), 1, FileList.isAllowed(job));
    Set<String> packed = LogSource.await(plan.packed(path -> LocalTree.done(() -> head(path))));
    List<CsvCuts> cuts = LogSource.await(plan.cuts(packed, new LocalTree()::read));
    Map<String, String> parameters = Parameters.joined(job.parameters(), CsvCuts.parameters(cuts));
    FileList list =
        FileList.of(
            plan.tasks(packed, cuts, Integer.MAX_VALUE), folder.toAbsolutePath().toString());
    Files.write(Path.of(list.path()), list.bytes());
    return new Tasks(job.withParameters(parameters), list.splits());
  }

  /** The files that a split's map task reads. */
  static List<String> paths(Split split) throws IOException {
    return files(split).stream().map(Split::path).toList();
  }

  private static List<Split> files(Split split) throws IOException {
    return FileList.isList(split)
        ? FileList.files(read(FileList.pathOf(split), split.start(), split.length()))
        : List.of(split);
  }

  /** The input of a split's map task: a whole file as it lies, or else a copy in this folder. */
  static Path input(JobSpec job, Split split, byte[] head, Path folder) throws IOException {
    if (!FileList.isList(split) && split.length() == split.fileLength()) {
      return Path.of(split.path());
    }
    Path copy = folder.resolve("input");
    copy(job, split, head, copy);
    return copy;
  }

  /** The map tasks of the job's {@link KeySample}, with their input in this folder. */
  static List<MapTask> samples(JobSpec job, Path folder) throws IOException {
    LoggedInput input = input(job);
    JobSpec local = LoggedFiles.keptIn(folder, job, input.logged());
    return KeySample.samples(local, input.listing(), PIECES, folder);
  }

  /** The first bytes of a split's file. */
  public static byte[] head(Split split) throws IOException {
    return FileList.isList(split) ? new byte[0] : read(split.path(), 0, Inputs.LONGEST_HEAD);
  }

  private static byte[] head(String path) throws IOException {
    return read(path, 0, PackedFormat.HEAD);
  }

  static byte[] read(String path, long offset, long length) throws IOException {
    try (InputStream in = Files.newInputStream(Path.of(path))) {
      in.skipNBytes(offset);
      return in.readNBytes(Math.toIntExact(length));
    }
  }

  private static void bundle(Split list, Path to) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(to))) {
      for (Split file : files(list)) {
        out.write(FileList.bundled(file, read(file.path(), 0, file.length())));
      }
    }
  }

  /** Copies what the split needs of its file. */
  public static void copy(JobSpec job, Split split, byte[] head, Path to) throws IOException {
    if (FileList.isList(split)) {
      bundle(split, to);
      return;
    }
    Optional<RangeCut> ranges = TableInput.ranges(job, split, head);
    if (ranges.isPresent()) {
      ranges.get().copy(Path.of(split.path()), to);
      return;
    }
    SplitCut cut = Inputs.cut(job, split, head);
    byte[] piece = new byte[64 << 10];
    try (InputStream in = Files.newInputStream(Path.of(split.path()));
        OutputStream out = Files.newOutputStream(to)) {
      // A split of pairs in which no page begins starts behind the end of the file.
      in.skipNBytes(cut.isComplete() ? 0 : cut.from());
      while (!cut.isComplete()) {
        int count = in.read(piece);
        if (count < 0) {
          return;
        }
        out.write(piece, 0, cut.take(piece, 0, count));
      }
    }
  }
}
