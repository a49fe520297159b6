package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A job of a simulated run, and what must come of it. */
record PlannedJob(String id, JobKind kind, JobSpec spec, Sequential expected) {

  private static final int MAX_REDUCERS = 3;
  private static final int MAX_WORDS = 900;

  /**
   * Draws a job, writes its input, and runs it in one thread.
   *
   * @param scratch a folder of its own
   * @param scale how many times as much input, and as many reduce tasks, it may have
   */
  static PlannedJob draw(
      String id,
      JobKind kind,
      double scale,
      FileStore store,
      Path scratch,
      RandomGenerator random) {
    int words = (int) (MAX_WORDS * scale);
    int reducers = (int) Math.ceil(MAX_REDUCERS * scale);
    String input = "/in/" + id;
    String plain = kind == JobKind.FOLDER ? "/plain/" + id : input;
    if (kind == JobKind.FOLDER) {
      FolderInput.write(input, plain, kind.files, words, store, random);
    } else {
      for (int i = 0; i < kind.files; i++) {
        store.put(input + "/text" + i, text(words, kind.deadlyLines, random).getBytes(UTF_8));
      }
    }
    Map<String, String> parameters = new TreeMap<>();
    parameters.put("job.reducers", String.valueOf(random.nextInt(1, reducers + 1)));
    parameters.put("job.attempts", "100"); // disks and child JVMs fail much more often than usual
    parameters.putAll(kind.parameters());
    JobSpec spec =
        JobBuilder.describe(kind.job(), List.of(input), "/out/" + id, parameters, Optional.empty());
    parameters.put("input.share-tasks", "false"); // in the sequential run
    return new PlannedJob(
        id,
        kind,
        spec,
        spec.isMapOnly()
            ? Sequential.mapOnly(input, store)
            : Sequential.run(kind.job(), plain, parameters, store, scratch));
  }

  /** Lines of short words, of which there are few different ones; the last may have no end. */
  static String text(int maxWords, int deadlyLines, RandomGenerator random) {
    List<String> lines = new ArrayList<>();
    int words = random.nextInt(maxWords);
    for (int word = 0; word < words; ) {
      StringBuilder line = new StringBuilder();
      int inLine = random.nextInt(12);
      for (int i = 0; i <= inLine; i++, word++) {
        line.append(i == 0 ? "" : " ").append(word(random));
      }
      lines.add(line.toString());
    }
    for (int i = 0; i < deadlyLines; i++) {
      lines.add(random.nextInt(lines.size() + 1), "one " + Places.DEADLY + " word");
    }
    return String.join("\n", lines) + (random.nextBoolean() ? "\n" : "");
  }

  private static String word(RandomGenerator random) {
    char first = (char) ('a' + random.nextInt(8));
    return random.nextInt(4) == 0 ? "" + first : first + "x".repeat(random.nextInt(1, 9));
  }
}
