package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.jobs.InvertedIndex;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.WordCount;
import java.util.List;
import java.util.Map;

/** The jobs of a simulated run, and what becomes of them. */
enum JobKind {
  WORD_COUNT(1, 0),
  INDEX(3, 0),
  SORT(1, 0),
  /** Its output shows the order in which the reducer gets its values. */
  PLACES(2, 0),
  /** Leaves out the records on which its mapper fails (§4.6). */
  SKIPS(1, 2),
  /** Must fail, with the trace of its mapper. */
  FAILS(1, 1),
  /** Its owner ends it, if it has not ended before. */
  KILLED(1, 0),
  /** Its map tasks write the output. */
  MAP_ONLY(2, 0),
  /** Reads a {@link FolderInput}, whose small files share tasks. */
  FOLDER(24, 0);

  final int files;
  final int deadlyLines;

  /**
   * @param files how many it reads
   * @param deadlyLines on which its mapper fails, in each of them
   */
  JobKind(int files, int deadlyLines) {
    this.files = files;
    this.deadlyLines = deadlyLines;
  }

  Job job() {
    return switch (this) {
      case WORD_COUNT, KILLED -> new WordCount();
      case INDEX -> new InvertedIndex();
      case SORT -> new Sort();
      case PLACES, SKIPS, FAILS, MAP_ONLY, FOLDER -> new Places();
    };
  }

  Map<String, String> parameters() {
    return switch (this) {
      case SORT ->
          Map.of(
              RangePartitioner.BOUNDS,
              RangePartitioner.parameter(List.of("c".getBytes(UTF_8), "f".getBytes(UTF_8))));
      case SKIPS -> Map.of("job.skip-bad-records", "true");
      case FAILS -> Map.of("job.attempts", "3");
      case MAP_ONLY -> Map.of("job.reducers", "0");
      default -> Map.of();
    };
  }
}
