package dev.troupe.app.demo;

import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.ClusterFile;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;

/**
 * The demonstration from the first node to the verdict: the words of a text are counted by
 * MapReduce over GFS, and then one by one in the replicated store, while nodes are killed.
 */
public final class Demo {

  private static final Duration UP_LIMIT = Duration.ofMinutes(3);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);
  private static final int SHOWN = 8;
  private static final int SHOWN_DIFFERENCES = 20;

  private final LocalCluster cluster;
  private final WordText text;
  private final int copies;
  private final int rounds;
  private final long seed;
  private final Screen screen;

  private Demo(
      LocalCluster cluster, WordText text, int copies, int rounds, long seed, Screen screen) {
    this.cluster = cluster;
    this.text = text;
    this.copies = copies;
    this.rounds = rounds;
    this.seed = seed;
    this.screen = screen;
  }

  /**
   * @param cluster whose nodes are not up yet; the caller stops them
   * @param files to count; those of the JDK if there is none
   * @param bytes at least so many go into GFS; the text is written again and again until then. With
   *     0, no MapReduce job runs
   * @param increments at least so many go to the store, likewise
   * @param seed for what is left to chance
   */
  public static Demo of(
      LocalCluster cluster,
      List<Path> files,
      long bytes,
      int increments,
      long seed,
      PrintWriter out,
      boolean terminal) {
    WordText text = files.isEmpty() ? WordText.ofJdk() : WordText.ofFiles(files);
    int copies = (int) ((bytes + text.bytes().length - 1) / text.bytes().length);
    int rounds = (increments + text.words().size() - 1) / text.words().size();
    Screen screen = new Screen(out, terminal, PROGRESS_INTERVAL);
    return new Demo(cluster, text, copies, rounds, seed, screen);
  }

  /** Runs it; {@link ExitCode#OK} if every count is exact. */
  public int run() {
    long began = System.nanoTime();
    startNodes();
    int verdict = copies == 0 ? ExitCode.OK : countByJob();
    screen.line("");
    screen.line("The replicated store");
    verdict = Math.max(verdict, countInStore());
    screen.line(String.format(Locale.ROOT, "(%.0f s in all.)", (System.nanoTime() - began) / 1e9));
    return verdict;
  }

  private int countByJob() {
    screen.line("");
    screen.line("MapReduce over GFS");
    return compareFiles(new JobCount(cluster, text, copies, screen).run());
  }

  private int countInStore() {
    WordCount count = new WordCount(cluster, text, rounds, seed, screen);
    screen.line(
        String.format(
            Locale.ROOT,
            "Counting %,d words of %d files, %d times over: %,d INCRs by %d clients (seed %d).",
            text.words().size(),
            text.files(),
            rounds,
            count.total(),
            WordCount.CLIENTS,
            seed));
    long counting = System.nanoTime();
    count.run();
    double seconds = (System.nanoTime() - counting) / 1e9;
    screen.line(
        String.format(
            Locale.ROOT,
            "Counted in %.1f s; %,d connections broke, and %,d commands were sent again.",
            seconds,
            count.tally().reconnects(),
            count.tally().repeated()));
    List<Endpoint> nodes = cluster.file().places().stream().map(Endpoint::of).toList();
    return compare(text.count(rounds), Counts.read(nodes));
  }

  /** The job's files together must be the file that one loop over the text writes. */
  private int compareFiles(List<byte[]> parts) {
    SortedMap<String, Long> expected = text.count(copies);
    byte[] sequential = CountLines.of(expected);
    byte[] found = CountLines.merged(parts);
    if (!Arrays.equals(found, sequential)) {
      screen.line(
          String.format(
              Locale.ROOT,
              "DIFFERENT: the job wrote %,d bytes, a sequential count of the same text %,d",
              found.length,
              sequential.length));
      return ExitCode.FAILED;
    }
    expected.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder()))
        .limit(SHOWN)
        .forEach(
            entry ->
                screen.line(
                    String.format(Locale.ROOT, "  %-14s %,12d", entry.getKey(), entry.getValue())));
    screen.line(
        String.format(
            Locale.ROOT,
            "IDENTICAL: all %,d words and their counts, %,d bytes in %d files, as a sequential count of the same text writes them.",
            expected.size(),
            found.length,
            parts.size()));
    return ExitCode.OK;
  }

  private void startNodes() {
    ClusterFile file = cluster.file();
    screen.line("Starting %s nodes in %s ...".formatted(file.nodes(), file.data()));
    Map<Place, Process> started = cluster.startMissing();
    cluster.awaitReady(started, UP_LIMIT);
    for (Place place : file.places()) {
      screen.line(
          "  %s: pid %s, redis port %s, page at %s"
              .formatted(place.name(), started.get(place).pid(), place.redis(), place.page()));
    }
  }

  private int compare(SortedMap<String, Long> expected, Map<String, Long> found) {
    SortedMap<String, String> differences = WordText.differences(expected, found);
    if (!differences.isEmpty()) {
      screen.line("%s of %s words differ:".formatted(differences.size(), expected.size()));
      differences.entrySet().stream()
          .limit(SHOWN_DIFFERENCES)
          .forEach(entry -> screen.line("  " + entry.getKey() + ": " + entry.getValue()));
      return ExitCode.FAILED;
    }
    screen.line("  %-14s %10s %12s".formatted("word", "the store", "one by one"));
    expected.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder()))
        .limit(SHOWN)
        .forEach(
            entry ->
                screen.line(
                    String.format(
                        Locale.ROOT,
                        "  %-14s %,10d %,12d",
                        entry.getKey(),
                        found.get(entry.getKey()),
                        entry.getValue())));
    screen.line(
        String.format(
            Locale.ROOT,
            "EXACT: all %,d words, %,d in total, as a sequential count of the same text.",
            expected.size(),
            sum(found)));
    return ExitCode.OK;
  }

  private static long sum(Map<String, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }
}
