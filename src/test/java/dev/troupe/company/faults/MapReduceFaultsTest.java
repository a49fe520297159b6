package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.place.Place;
import dev.troupe.company.Cli;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MapReduce as its users meet it, with odd text, jobs that misbehave and nodes that fail. */
@Tag("slow")
@Tag("mapreduce")
@Tag("processes")
class MapReduceFaultsTest {

  private static final String TEXT =
      "Two words\nStra\u00dfe \u00c4PFEL \u00e4pfel two\n\nthe last, without an end";

  private static final String JOBS = "troupe_mapreduce_jobs_running";
  private static final String ATTEMPTS = "troupe_mapreduce_running";

  @TempDir static Path folder;
  private static Trio trio;
  private static Commands troupe;
  private static Path jar;

  @BeforeAll
  static void start() throws IOException {
    jar = UserJobs.compile(folder, "Misbehaving", UserJobs.MISBEHAVING);
    trio =
        new Trio(folder)
            .withFilesAndJobs()
            .with("troupe.mapreduce.task.log-limit = 64 KiB")
            .with("troupe.gfs.chunk-size = 256 KiB")
            .startAll();
    troupe = new Commands(trio);
    troupe.awaitServices();
    troupe.run("gfs", "put", Files.writeString(folder.resolve("text"), TEXT), "/text").ok();
  }

  @AfterAll
  static void stop() {
    if (trio != null) {
      trio.close();
    }
  }

  /** The counts in an output folder. */
  private static SortedMap<String, Long> result(String output) throws IOException {
    Path here = folder.resolve("result" + output.replace('/', '-'));
    troupe.run("gfs", "get", "-r", output, here).ok();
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

  private static SortedMap<String, Long> expected(String text, int times) {
    SortedMap<String, Long> counts = new TreeMap<>();
    for (String word : text.toLowerCase(Locale.ROOT).split("[^\\p{L}]+")) {
      counts.merge(word, (long) times, Long::sum);
    }
    return counts;
  }

  @Test
  void wordsAreTheSameHoweverTheirTextWasSaved() throws IOException {
    Path texts = Files.createDirectory(folder.resolve("texts"));
    for (String charset : new String[] {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"}) {
      Files.writeString(texts.resolve(charset), "\ufeff" + TEXT, Charset.forName(charset));
    }
    Files.writeString(texts.resolve("no mark"), TEXT, StandardCharsets.UTF_16LE);
    Files.writeString(texts.resolve("dos"), TEXT.replace("\n", "\r\n"));
    Files.writeString(texts.resolve("with an end"), TEXT + "\n");
    Files.writeString(texts.resolve("empty"), "");
    troupe.run("gfs", "put", "-r", texts, "/texts").ok();
    assertThat(troupe.run("mr", "wordcount", "/texts", "/texts-counted").ok().out())
        .contains(
            " 28  map input records",
            " 9  reduce output records",
            "the result is in /texts-counted");
    assertThat(result("/texts-counted")).isEqualTo(expected(TEXT, 7));
  }

  @Test
  void bytesThatAreNoTextEndTheJobUnlessItIsToldWhatTheyAre() throws IOException {
    Path latin = folder.resolve("latin");
    Files.writeString(latin, TEXT, StandardCharsets.ISO_8859_1);
    byte[] random = new byte[100_000];
    new Random(3).nextBytes(random);
    troupe.run("gfs", "put", latin, "/latin").ok();
    troupe.run("gfs", "put", Files.write(folder.resolve("binary"), random), "/binary").ok();
    troupe.run("mr", "wordcount", "/binary", "/no").refused("/binary, at byte", "input.encoding=");
    troupe.run("mr", "wordcount", "/latin", "/no").refused("/latin, at byte", "input.encoding=");
    String encoding = "-Dinput.encoding=ISO-8859-1";
    troupe.run("mr", "wordcount", encoding, "/latin", "/latin-counted").ok();
    assertThat(result("/latin-counted")).isEqualTo(expected(TEXT, 1));
  }

  @Test
  void whatCannotBecomeAJobIsRefusedBeforeItStarts() {
    troupe.run("mr", "wordcount", "/missing", "/no").refused("there is no /missing");
    troupe.run("gfs", "mkdir", "/taken").ok();
    troupe.run("mr", "wordcount", "/text", "/taken").refused("/taken exists already");
    troupe.run("mr", "wordcount", "/text", "/text/below").refused("/text is a file");
    troupe.run("mr", "wordcount", "/text", "relative").refused("not relative");
    troupe.run("mr", "run", "--jar", jar, "--job=Other", "/text", "/no").refused("no class Other");
  }

  @ParameterizedTest
  @CsvSource({
    "throw, not this line: Two words",
    "exit, does a class call System.exit?",
    "loop, Misbehaving.map(",
    "print, troupe.mapreduce.task.log-limit",
    "eat, job.heap-megabytes",
  })
  void aJobThatMisbehavesEndsWithTheCause(String how, String cause) {
    Cli.Outcome outcome =
        troupe.run(
            "mr",
            "run",
            "--jar",
            jar,
            "--job=Misbehaving",
            "-Dhow=" + how,
            "-Djob.attempts=1",
            // Only the loop is to end by its silence; on a busy machine the others take their time.
            "-Djob.silence-seconds=" + (how.equals("loop") ? 3 : 60),
            "-Djob.heap-megabytes=64",
            "/text",
            "/" + how);
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).contains(cause);
    troupe.run("gfs", "stat", "/" + how).refused("there is no /" + how);
  }

  @Test
  void whatTasksPrintIsShownAfterTheEnd() throws IOException {
    JsonNode ended =
        troupe
            .run(
                "mr",
                "run",
                "--jar",
                jar,
                "--job=Misbehaving",
                "-Dhow=tell",
                "--json",
                "/text",
                "/t")
            .ok()
            .json();
    String job = ended.path("job").asText();

    assertThat(troupe.run("mr", "logs", job).ok().out())
        .startsWith("==> map-00000, attempt ")
        .contains("\n\\u001b[2JTwo words\n\\u001b[2JStra\u00dfe");
    assertThat(troupe.run("mr", "logs", job, "map-0", "--json").json().at("/logs/0/text").asText())
        .startsWith("\033[2JTwo words\r\n");
    assertThat(troupe.run("mr", "logs", job, "reduce-0").ok().err()).contains("found no log");
    troupe.run("mr", "logs", job, "first").refused("map-3");
    troupe.run("mr", "logs", "unknown").refused("there is no job unknown");
  }

  @Test
  @Tag("soak")
  void countsAreExactThoughWorkersAreKilledAndFrozen() throws Exception {
    Random random = new Random(11);
    StringBuilder text = new StringBuilder();
    while (text.length() < 3 << 20) {
      text.append(Integer.toString(random.nextInt(5_000), 36).replaceAll("[0-9]", "x"));
      text.append(random.nextInt(9) == 0 ? '\n' : ' ');
    }
    Path file = Files.writeString(folder.resolve("many"), text);
    troupe.run("gfs", "put", "--chunk-size", 256 << 10, file, "/many").ok();
    CompletableFuture<Cli.Outcome> job =
        CompletableFuture.supplyAsync(() -> troupe.run("mr", "wordcount", "/many", "/counted"));
    int first = coordinator();
    int killed = (first + 1) % Trio.NODES;
    int frozen = (first + 2) % Trio.NODES;
    Await.eventually("it has a task", Trio.LIMIT, () -> running(killed) > 0);
    trio.process(killed).kill9();
    trio.start(killed);
    Await.eventually("it has a task", Trio.LIMIT, () -> job.isDone() || running(frozen) > 0);
    trio.process(frozen).sigstop();
    try {
      job.get().ok();
    } finally {
      trio.process(frozen).sigcont();
    }
    assertThat(result("/counted")).isEqualTo(expected(text.toString().strip(), 1));
    troupe.awaitServices();
  }

  @Test
  void grepFindsLinesAndTheNodesMeasureTheWork() throws IOException {
    Map<String, Double> before = metrics();
    troupe.run("mr", "grep", "-Djob.reducers=1", "^T|end$", "/text", "/found").ok();
    assertThat(text("/found/part-r-00000"))
        .isEqualTo("/text\tTwo words\n/text\tthe last, without an end\n");
    for (String name :
        List.of(
            "troupe_gfs_reads_total",
            "troupe_gfs_read_bytes_total",
            "troupe_gfs_writes_total",
            "troupe_gfs_written_bytes_total",
            "troupe_mapreduce_attempts_total",
            "troupe_lane_sent_messages_total",
            "troupe_lane_sent_bytes_total",
            "troupe_lane_received_messages_total",
            "troupe_lane_received_bytes_total")) {
      assertThat(before).containsKey(name);
      Await.eventually(name + " rises", Trio.LIMIT, () -> metrics().get(name) > before.get(name));
    }
    Map<String, Double> after = metrics();
    assertThat(
            List.of(
                "troupe_gfs_replicas",
                "troupe_gfs_used_bytes",
                "troupe_gfs_free_bytes",
                "troupe_mapreduce_slots",
                "troupe_lane_connections"))
        .allSatisfy(name -> assertThat(after.get(name)).as(name).isPositive());
    assertThat(after)
        .containsEntry("troupe_gfs_replicas_damaged", 0.0)
        .containsEntry("troupe_mapreduce_jobs_waiting", 0.0)
        .containsKeys(
            "troupe_gfs_leases",
            "troupe_gfs_buffered_bytes",
            "troupe_mapreduce_failures_total",
            "troupe_lane_dropped_messages_total",
            "troupe_lane_waiting_bytes");
  }

  @Test
  void sortedFilesFollowEachOther() throws IOException {
    troupe.run("mr", "sort", "-Djob.reducers=2", "/text", "/sorted").ok();
    List<String> parts = List.of(text("/sorted/part-r-00000"), text("/sorted/part-r-00001"));
    assertThat(parts).doesNotContain("");
    assertThat(String.join("", parts).lines()).isEqualTo(TEXT.lines().sorted().toList());
  }

  @Test
  void aJobInTheBackgroundIsListedAndKilled() throws IOException {
    String job = inBackground(jar, "Misbehaving", "how=loop", "/text", "/killed");
    Await.eventually("a task runs", Trio.LIMIT, () -> status(job).at("/map/running").asInt() > 0);
    Await.eventually(
        "the metrics show it",
        Trio.LIMIT,
        () -> metrics().get(JOBS) == 1 && metrics().get(ATTEMPTS) > 0);
    assertThat(troupe.run("mr", "list").ok().out()).containsPattern(job + " +mapping .* /killed");
    assertThat(troupe.run("mr", "kill", job).ok().out()).contains(job, "is failed");
    assertThat(troupe.run("mr", "list", "--json").ok().json().path("jobs"))
        .filteredOn(one -> one.path("job").asText().equals(job))
        .extracting(one -> one.path("phase").asText())
        .containsExactly("failed");
    Await.eventually(
        "nothing runs", Trio.LIMIT, () -> metrics().get(JOBS) == 0 && metrics().get(ATTEMPTS) == 0);
    troupe.run("gfs", "stat", "/killed").refused("there is no /killed");
    troupe.run("mr", "status", "unheard-of").refused("unheard-of");
  }

  @Test
  void appendedRecordsCountOnceThoughTheCoordinatorsNodeIsKilled() throws IOException {
    SortedMap<String, Long> expected = appendRecords("/log", 520);
    long chunks =
        troupe.run("gfs", "locations", "--json", "/log").ok().json().at("/files/0/chunks").size();
    assertThat(chunks).isGreaterThan(2);
    expected.put("chunks", chunks);
    Path gate = folder.resolve("gate");
    Path gated = UserJobs.compile(folder, "Gated", UserJobs.GATED);
    String job = inBackground(gated, "Gated", "gate=" + gate, "/log", "/log-counted");
    Await.eventually(
        "a map task is done", Trio.LIMIT, () -> status(job).at("/map/done").asInt() > 0);
    assertThat(status(job).path("phase").asText()).isEqualTo("mapping");
    int coordinator = coordinator();
    trio.process(coordinator).kill9();
    Files.createFile(gate);
    trio.start(coordinator);
    troupe.awaitServices();
    Await.eventually("the job ends", Trio.LIMIT, () -> status(job).hasNonNull("ended"));
    assertThat(troupe.run("mr", "status", job).ok().out())
        .contains("is done", " 520  map input records");
    assertThat(result("/log-counted")).isEqualTo(expected);
  }

  /** Appends records of 1,000 bytes, all different, and returns their counts. */
  private static SortedMap<String, Long> appendRecords(String path, int count) throws IOException {
    SortedMap<String, Long> counts = new TreeMap<>();
    StringBuilder lines = new StringBuilder();
    for (int i = 1; i <= count; i++) {
      String record = i == count ? "last" : "record " + i;
      lines.append("%-999s\n".formatted(record));
      counts.put(record, 1L);
    }
    Path file = Files.writeString(folder.resolve("records"), lines);
    troupe.run("gfs", "append", "--lines", file, path).ok();
    return counts;
  }

  /** Starts a job and returns its id. */
  private static String inBackground(
      Path classes, String job, String parameter, String in, String out) throws IOException {
    Object[] words = {
      "mr",
      "run",
      "--background",
      "--json",
      "--jar",
      classes,
      "--job",
      job,
      "-D",
      parameter,
      in,
      out
    };
    return troupe.run(words).ok().json().path("job").asText();
  }

  private static JsonNode status(String job) throws IOException {
    return troupe.run("mr", "status", "--json", job).ok().json();
  }

  private static String text(String path) throws IOException {
    Path here = folder.resolve("text" + path.replace('/', '-'));
    troupe.run("gfs", "get", path, here).ok();
    return Files.readString(here);
  }

  /** The metrics without labels, each summed over the nodes. */
  private static Map<String, Double> metrics() throws IOException {
    Map<String, Double> sums = new TreeMap<>();
    for (int node : Trio.ALL) {
      int port = Place.of(folder, trio.basePort(), node + 1).http();
      URLConnection page =
          URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openConnection();
      page.setReadTimeout((int) Trio.LIMIT.toMillis());
      try (InputStream in = page.getInputStream()) {
        new String(in.readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.matches("troupe_\\w+ .*"))
            .map(line -> line.split(" "))
            .forEach(pair -> sums.merge(pair[0], Double.valueOf(pair[1]), Double::sum));
      }
    }
    return sums;
  }

  private static int coordinator() {
    String registry = trio.awaitValue(0, "/services/mapreduce/registry").asText();
    return Integer.parseInt(registry.substring(1)) - 1;
  }

  private static int running(int node) {
    return trio.status(node).at("/services/mapreduce/running").asInt();
  }
}
