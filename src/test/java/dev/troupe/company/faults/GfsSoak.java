package dev.troupe.company.faults;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.Cli;
import dev.troupe.testing.Await;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Large files and long jobs while nodes are killed. {@code mvn -Psoak verify} runs it; {@code
 * -Dsoak.gfs.megabytes=2048} says how large the file is that is copied, {@code
 * -Dsoak.count.megabytes=1024} how much text is counted, {@code -Dsoak.count.kill-seconds=5} how
 * often a worker is killed meanwhile, {@code -Dsoak.seed=S} draws others.
 */
@Tag("soak")
@Tag("mapreduce")
@Tag("gfs")
@Tag("processes")
class GfsSoak {

  private static final long FILE = Long.getLong("soak.gfs.megabytes", 2048) << 20;
  private static final long TEXT = Long.getLong("soak.count.megabytes", 1024) << 20;
  private static final Duration KILLS =
      Duration.ofSeconds(Integer.getInteger("soak.count.kill-seconds", 5));
  private static final long SEED = Long.getLong("soak.seed", 11);
  private static final String USED = "/services/gfs/usedBytes";
  private static final int WORDS = 20_000;
  private static final int LINE = 200 << 20;

  /** For as much as is written between two kills. */
  private static final Duration LIMIT = dilated(Duration.ofMinutes(10));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final Random random = new Random(SEED);

  @Test
  void aLargeFileSurvivesThatEachChunkserverIsKilledAndStartedAgain() throws Exception {
    Path file = folder.resolve("large");
    byte[] block = new byte[1 << 20];
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long written = 0; written < FILE; written += block.length) {
        random.nextBytes(block);
        out.write(block);
      }
    }
    String sent = sha256(file);
    try (Trio trio = new Trio(folder).withAllSystems().atFullSpeed().startAll();
        MemoryWatch memory = new MemoryWatch(trio)) {
      Commands troupe = new Commands(trio);
      troupe.awaitServices();
      CompletableFuture<Void> copied = CompletableFuture.runAsync(() -> copy(troupe, file));
      Await.eventually(
          "a part is stored",
          LIMIT,
          () -> copied.isDone() || trio.status(1).at(USED).asLong() >= FILE / 5);
      for (int victim : Trio.ALL) {
        assertThat(copied).as("n%d is killed meanwhile", victim + 1).isNotDone();
        killAndStart(trio, victim);
        troupe.awaitServices();
      }
      copied.get();
      assertThat(sha256(file)).isEqualTo(sent);
      troupe.awaitReplicas("/large", Trio.NODES);
      SoakReport.write("gfs", "%,d bytes, sha256 %s%n%s".formatted(FILE, sent, memory.table()));
      assertThat(memory.growth()).as(memory.table()).isEmpty();
    }
  }

  private static void killAndStart(Trio trio, int node) {
    trio.process(node).kill9();
    trio.start(node);
  }

  /** Writes the file, and reads it with another client in its place. */
  private static void copy(Commands troupe, Path file) {
    troupe.run("gfs", "put", file, "/large").ok();
    troupe.run("gfs", "get", "-f", "/large", file).ok();
  }

  @Test
  void aLongCountIsExactThoughAWorkerIsKilledEveryFewSeconds() throws Exception {
    Path file = folder.resolve("text");
    SortedMap<String, Long> expected = write(file);
    // Nodes die faster than they start, so a group would seldom have a majority.
    String pinned = "troupe.gfs.master-node = n1";
    try (Trio trio = new Trio(folder).with(pinned).withAllSystems().atFullSpeed().startAll()) {
      Commands troupe = new Commands(trio);
      troupe.awaitServices();
      troupe.run("gfs", "put", "--chunk-size", 16 << 20, file, "/text").ok();
      Files.delete(file);
      CompletableFuture<Cli.Outcome> job =
          CompletableFuture.supplyAsync(() -> troupe.run("mr", "wordcount", "/text", "/counted"));
      // The coordinator's node is a worker too, but is spared: the job waits while it is down.
      // MastersSoak kills it.
      String master = trio.status(0).at("/services/mapreduce/registry").asText();
      int kills = 0;
      Await.pause(KILLS);
      while (!job.isDone()) {
        killAndStart(
            trio, (Integer.parseInt(master.substring(1)) + random.nextInt(2)) % Trio.NODES);
        kills++;
        Await.pause(KILLS);
      }
      SoakReport.write("count", kills + " kills\n" + job.get().ok().out());
      assertThat(kills).isPositive();
      troupe.awaitServices();
      assertThat(result(troupe)).isEqualTo(expected);
    }
  }

  /** Writes words in a random order, and counts them one after the other. */
  private SortedMap<String, Long> write(Path file) throws IOException {
    long[] counts = new long[WORDS];
    byte[][] words = new byte[WORDS][];
    for (int i = 0; i < WORDS; i++) {
      words[i] = word(i).getBytes(StandardCharsets.US_ASCII);
    }
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 20)) {
      for (long written = 0; written < TEXT; ) {
        // Some words are far more frequent than others, as in any language.
        int word = random.nextInt(1 + random.nextInt(WORDS));
        counts[word]++;
        out.write(words[word]);
        out.write(random.nextInt(10) == 0 ? '\n' : ' ');
        written += words[word].length + 1;
      }
    }
    SortedMap<String, Long> all = new TreeMap<>();
    for (int i = 0; i < WORDS; i++) {
      if (counts[i] > 0) {
        all.put(word(i), counts[i]);
      }
    }
    return all;
  }

  /** A number in letters. */
  private static String word(int number) {
    StringBuilder word = new StringBuilder();
    for (char digit : Integer.toString(number).toCharArray()) {
      word.append((char) (digit - '0' + 'a'));
    }
    return word.toString();
  }

  private SortedMap<String, Long> result(Commands troupe) throws IOException {
    Path here = folder.resolve("counted");
    troupe.run("gfs", "get", "-r", "/counted", here).ok();
    SortedMap<String, Long> counts = new TreeMap<>();
    try (Stream<Path> parts = Files.list(here)) {
      for (Path part : parts.toList()) {
        for (String line : Files.readAllLines(part)) {
          String[] pair = line.split("\t");
          assertThat(counts.put(pair[0], Long.valueOf(pair[1]))).as(line).isNull();
        }
      }
    }
    return counts;
  }

  /**
   * It is more than a record may have by default, so the job says so; told otherwise, it counts.
   */
  @Test
  void aLineOfHundredsOfMegabytesIsRefusedOrCounted() throws Exception {
    Path file = folder.resolve("line");
    byte[] words = "word ".repeat(1 << 16).getBytes(StandardCharsets.US_ASCII);
    long count = 0;
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long written = 0; written < LINE; written += words.length) {
        out.write(words);
        count += 1 << 16;
      }
    }
    try (Trio trio = new Trio(folder).withAllSystems().atFullSpeed().startAll()) {
      Commands troupe = new Commands(trio);
      troupe.awaitServices();
      troupe.run("gfs", "put", file, "/line").ok();
      troupe.run("mr", "wordcount", "/line", "/no").refused("a line of more than", "/line");
      String most = "-Drecord.max-bytes=" + (LINE + (1 << 20));
      String heap = "-Djob.heap-megabytes=1500";
      troupe.run("mr", "wordcount", most, heap, "/line", "/counted").ok();
      assertThat(result(troupe)).containsOnly(Map.entry("word", count));
    }
  }

  private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
