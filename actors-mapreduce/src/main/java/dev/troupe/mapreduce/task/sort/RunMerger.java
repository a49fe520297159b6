package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes fewer runs of many. Only runs that follow each other are merged, so that values keep their
 * order.
 */
final class RunMerger {

  private final SortSettings settings;
  private final Combiner combiner;
  private int files;

  /** Without a combiner, which is null then, values are copied. */
  RunMerger(SortSettings settings, Combiner combiner) {
    this.settings = settings;
    this.combiner = combiner;
  }

  /** Merges the runs into this file, in several passes if there are many. */
  Run merge(List<Run> runs, Path output) {
    return mergeOnce(fewer(runs), output);
  }

  /** As many runs as can be read at once: the shortest neighbours are merged until that is so. */
  List<Run> fewer(List<Run> runs) {
    List<Run> left = new ArrayList<>(runs);
    while (left.size() > (long) settings.fanIn() * settings.fanIn()) {
      left = mergeAllNeighbours(left);
    }
    while (left.size() > settings.fanIn()) {
      int count = Math.min(settings.fanIn(), left.size() - settings.fanIn() + 1);
      int first = shortest(left, count);
      List<Run> some = left.subList(first, first + count);
      Run merged = mergeOnce(List.copyOf(some), nextFile());
      some.clear();
      left.add(first, merged);
    }
    return left;
  }

  /** Of so many runs each one is merged more than once, so choosing among them saves little. */
  private List<Run> mergeAllNeighbours(List<Run> runs) {
    List<Run> merged = new ArrayList<>();
    for (int first = 0; first < runs.size(); first += settings.fanIn()) {
      List<Run> some = runs.subList(first, Math.min(runs.size(), first + settings.fanIn()));
      merged.add(some.size() == 1 ? some.get(0) : mergeOnce(some, nextFile()));
    }
    return merged;
  }

  private Path nextFile() {
    return settings.folder().resolve("merged-" + files++);
  }

  /** Where so many neighbours begin that have the fewest bytes together. */
  private static int shortest(List<Run> runs, int count) {
    long bytes = 0;
    long min = Long.MAX_VALUE;
    int first = 0;
    for (int i = 0; i < runs.size(); i++) {
      bytes += runs.get(i).length();
      if (i >= count) {
        bytes -= runs.get(i - count).length();
      }
      if (i >= count - 1 && bytes < min) {
        min = bytes;
        first = i - count + 1;
      }
    }
    return first;
  }

  private Run mergeOnce(List<Run> runs, Path output) {
    try (OpenRuns open = new OpenRuns(runs, settings.onRead());
        RunWriter out = new RunWriter(output, settings.deflate())) {
      for (int partition = 0; partition < settings.partitions(); partition++) {
        copy(open.nextPartition(), out);
        out.nextPartition();
      }
      return out.run();
    }
  }

  private void copy(Merge merge, RunWriter out) {
    CombinedOutput combined = new CombinedOutput(combiner, out);
    while (merge.nextKey()) {
      ByteSink key = merge.key();
      if (combiner == null) {
        out.key(key.array(), 0, key.length());
        while (merge.next()) {
          out.value(merge.array(), merge.offset(), merge.length());
        }
      } else {
        combined.write(key.array(), 0, key.length(), merge);
      }
    }
  }
}
