package dev.troupe.mapreduce.task.input.csv;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rows at which a file of CSV is divided, as {@link CsvCutFinder} has found them. They reach
 * the tasks in a parameter.
 */
public record CsvCuts(Split file, List<Cut> cuts) {

  private static final String PARAMETER = "job.csv-cuts.";

  /**
   * What a reader of the whole file knows when it comes to a row.
   *
   * @param lines how many lie before the row
   * @param usesQuoting whether a row before it has shown that the file's writer quotes
   */
  public record Cut(long offset, long lines, boolean usesQuoting) {
    static final Cut TOP = new Cut(0, 0, false);

    static Cut parse(String text) {
      String[] parts = text.split(":", -1);
      return new Cut(Long.parseLong(parts[0]), Long.parseLong(parts[1]), parts[2].equals("1"));
    }

    String text() {
      return offset + ":" + lines + ":" + (usesQuoting ? 1 : 0);
    }
  }

  /** From each cut to the next one. */
  public List<Split> splits() {
    List<Split> splits = new ArrayList<>();
    long start = 0;
    for (int i = 0; i <= cuts.size(); i++) {
      long end = i < cuts.size() ? cuts.get(i).offset() : file.fileLength();
      splits.add(new Split(file.path(), start, end, file.fileLength(), file.fileId()));
      start = end;
    }
    return splits;
  }

  /** For the job that has the {@link #splits} of these files. */
  public static Map<String, String> parameters(List<CsvCuts> files) {
    Map<String, String> all = new TreeMap<>();
    for (CsvCuts one : files) {
      all.put(
          PARAMETER + one.file.path(),
          one.cuts.stream().map(Cut::text).collect(Collectors.joining(" ")));
    }
    return all;
  }

  public static boolean areIn(JobSpec job) {
    return job.parameters().keySet().stream().anyMatch(name -> name.startsWith(PARAMETER));
  }

  /** Where the split begins; empty unless its file is divided at cuts. */
  public static Optional<Cut> startOf(JobSpec job, Split split) {
    String all = job.parameters().get(PARAMETER + split.path());
    return all == null
        ? Optional.empty()
        : Stream.concat(Stream.of(Cut.TOP), Stream.of(all.split(" ")).map(Cut::parse))
            .filter(cut -> cut.offset() == split.start())
            .findFirst();
  }
}
