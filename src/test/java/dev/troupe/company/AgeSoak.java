package dev.troupe.company;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.place.Place;
import dev.troupe.company.age.Figure;
import dev.troupe.company.age.NodeProbe;
import dev.troupe.company.age.Readings;
import dev.troupe.company.faults.SoakReport;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One node with default settings runs many jobs and forgets many files, and must not age.
 *
 * <p>The node lives through the whole run, since a restart would hide a leak. Restarts are timed
 * afterwards, on copies of its folder as a crash would have left it.
 */
@Tag("soak")
@Tag("mapreduce")
@Tag("processes")
class AgeSoak {

  private static final int JOBS = Integer.getInteger("soak.age.jobs", 2_000);
  private static final int FILES = Integer.getInteger("soak.age.files", 200_000);
  private static final int ROUNDS_IN_A_THIRD = Integer.getInteger("soak.age.rounds", 21) / 3;
  private static final int ROUNDS = 3 * ROUNDS_IN_A_THIRD;

  private static final int COPY_EVERY =
      Math.max(1, ROUNDS_IN_A_THIRD / Integer.getInteger("soak.age.restarts", 3));

  /**
   * The journal adds write-ahead files until it has written about so much, and then reuses them.
   * The rounds alone would take most of the run to get there.
   */
  private static final long WRITE_AHEAD_BYTES = 6 * (32L << 20);

  private static final String JOURNALS = "(journal|snapshots)/.*|gfs/.*\\.journal";
  private static final String REPLICAS = "gfs/.*\\.(chunk|sums)";

  @TempDir Path folder;

  private final Readings readings = new Readings(ROUNDS_IN_A_THIRD);
  private final Map<Integer, Path> copies = new TreeMap<>();

  @Test
  void nothingGrowsWithTheJobsAndFilesOfThePast() throws Exception {
    long began = System.nanoTime();
    try (TestCluster cluster = new TestCluster(Files.createDirectory(folder.resolve("data")), 1)) {
      start(cluster);
      NodeProbe probe = new NodeProbe(cluster.place(1));
      long pid = probe.pid();
      AgeWorkload work = new AgeWorkload(cluster, folder);
      while (probe.metric("troupe_journal_written_bytes_total") < WRITE_AHEAD_BYTES) {
        work.writeToTheJournal();
      }
      for (int round = 0; round < ROUNDS; round++) {
        readings.put(round, Figure.JOB, work.round(round, share(JOBS), share(FILES)));
        measureProcess(round, probe);
        measureFolder(round, probe);
        System.out.println(readings.line(round));
      }
      assertThat(probe.pid()).as("the node has lived through all rounds").isEqualTo(pid);
      cluster.down();
      for (var copy : copies.entrySet()) {
        readings.put(copy.getKey(), Figure.RESTART, restart(cluster, copy.getValue()));
        work.checkAfterRestart(copy.getKey());
        cluster.down();
      }
    }
    report(NANOSECONDS.toSeconds(System.nanoTime() - began));
    assertThat(readings.grown()).as("what grows").isEmpty();
  }

  private static int share(int all) {
    return (all + ROUNDS - 1) / ROUNDS;
  }

  private static void start(TestCluster cluster) {
    cluster.run("up", "--detach", "--nodes", "1").expect(0);
  }

  private void measureProcess(int round, NodeProbe probe) throws IOException, InterruptedException {
    Await.eventually(
        "the node has no replicas but those of its files",
        Cli.LIMIT,
        () -> probe.metric("troupe_gfs_replicas") == probe.metric("troupe_gfs_master_chunks"));
    String histogram = probe.histogram();
    keep("heap", round, histogram);
    long live = NodeProbe.liveBytes(histogram);
    readings.put(round, Figure.HEAP, live >> 10);
    readings.put(round, Figure.OBJECTS, (live - NodeProbe.bytesInByteArrays(histogram)) >> 10);
    readings.put(round, Figure.JOB_OBJECTS, NodeProbe.objectsOf(histogram, "dev.troupe.mapreduce"));
    readings.put(round, Figure.THREADS, probe.threads());
    readings.put(round, Figure.OPEN_FILES, probe.openFiles());
  }

  /** The node stands still meanwhile, so the figures and the copy are of one moment. */
  private void measureFolder(int round, NodeProbe probe) throws IOException, InterruptedException {
    Map<String, Long> space;
    TestCluster.signal("STOP", probe.pid());
    try {
      space = probe.space();
      if (round % ROUNDS_IN_A_THIRD % COPY_EVERY == COPY_EVERY - 1) {
        copies.put(round, folder.resolve("copy-" + round));
        NodeProbe.run("cp", "-a", probe.node().data().toString(), copies.get(round).toString());
      }
    } finally {
      TestCluster.signal("CONT", probe.pid());
    }
    readings.put(round, Figure.INODES, space.size());
    readings.put(round, Figure.DISK, sum(space, path -> true));
    readings.put(round, Figure.STORED, sum(space, path -> !path.matches(JOURNALS)));
    space.keySet().removeIf(path -> path.matches(REPLICAS));
    keep("disk", round, space.toString().replace(", ", "\n"));
  }

  private static long sum(Map<String, Long> space, Predicate<String> paths) {
    return space.keySet().stream().filter(paths).mapToLong(space::get).sum();
  }

  /** For whoever looks for what has grown. */
  private static void keep(String what, int round, String text) throws IOException {
    Path details = Files.createDirectories(Path.of("target", "soak", "age"));
    Files.writeString(details.resolve(what + "-" + (round + 1) + ".txt"), text);
  }

  /** Returns the milliseconds until the node is ready. */
  private long restart(TestCluster cluster, Path copy) throws IOException {
    Place node = cluster.place(1);
    Files.move(node.data(), Path.of(copy + "-before"));
    Files.move(copy, node.data());
    long began = System.nanoTime();
    start(cluster);
    return NANOSECONDS.toMillis(System.nanoTime() - began);
  }

  private void report(long seconds) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int round = 0; round < ROUNDS; round++) {
      text.append(readings.line(round)).append('\n');
    }
    text.append(
        String.format(
            Locale.ROOT,
            "%n%,d jobs and %,d files in %,d s%n",
            share(JOBS) * ROUNDS,
            share(FILES) * ROUNDS,
            seconds));
    SoakReport.write("age", text + readings.table());
  }
}
