package dev.troupe.company.faults;

import static dev.troupe.app.gfs.GfsConnection.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.mapreduce.JobStart;
import dev.troupe.app.mapreduce.MapReduceConnection;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.JavaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node with the master of GFS and the coordinators fails, and another takes over. */
@Tag("soak")
@Tag("mapreduce")
@Tag("gfs")
@Tag("processes")
class MastersSoak {
  private static final int FILES = Integer.getInteger("soak.masters.files", 100_000);
  private static final int COPIES = Integer.getInteger("soak.masters.copies", 9);
  private static final int KILLS = Integer.getInteger("soak.masters.kills", 10);
  private static final int RECORDS = 520;

  private enum Harm {
    KILLED,
    FROZEN,
    CUT_OFF
  }

  @TempDir Path folder;

  /** In a JVM of its own, which knows the host names of linked nodes. */
  @Test
  void filesAndJobsOutliveAKillAFreezeAndACut() throws Exception {
    String names = Trio.ALL.stream().map(Links::host).collect(Collectors.joining(" "));
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost " + names + "\n");
    String base = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().toString();
    try (JavaProcess play =
        JavaProcess.of(getClass())
            .jvmArgs(
                "-Djdk.net.hosts.file=" + hosts, "-Dbasedir=" + base, "-XX:TieredStopAtLevel=1")
            .args(folder.toString())
            .in(folder, "play")
            .start()) {
      int status = play.awaitExit(Duration.ofMinutes(20));
      String said = String.join("\n", play.lines());
      SoakReport.write("masters", said);
      assertThat(status).as(said).isZero();
    }
  }

  public static void main(String[] args) {
    Path folder = Path.of(args[0]);
    try (Trio trio =
            new Trio(folder)
                .withAllSystems()
                .with("troupe.gfs.chunk-size = 128 KiB")
                .linked()
                .startAll();
        MapReduceConnection client = connect(trio)) {
      Gfs gfs = client.files().gfs();
      IntStream.rangeClosed(1, RECORDS)
          .mapToObj(i -> "%-999s\n".formatted(i == RECORDS ? "last" : "record " + i))
          .forEach(record -> await(gfs.append("/log", ByteString.fromString(record))));
      Path jar = UserJobs.compile(folder, "Gated", UserJobs.GATED);
      for (Harm harm : Harm.values()) {
        survive(harm, trio, client, jar);
      }
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  private static void survive(Harm harm, Trio trio, MapReduceConnection client, Path jar)
      throws Exception {
    Path gate = jar.resolveSibling("gate" + harm);
    Map<String, String> parameters = Map.of("gate", gate.toString());
    String job =
        new JobStart(client)
            .run("Gated", Optional.of(jar), List.of("/log"), "/out" + harm, parameters)
            .job();
    JobStatus before = when(client, job, now -> now.maps().done() == now.maps().total() - 1);
    Writer writer = new Writer(client.files(), "/" + harm);
    writer.awaitMore();

    int victim = active(trio);
    long began = System.nanoTime();
    switch (harm) {
      case KILLED -> trio.process(victim).kill9();
      case FROZEN -> trio.process(victim).sigstop();
      case CUT_OFF -> trio.links().cutOff(victim);
    }
    JobStatus after = when(client, job, now -> now.workers() == 2);
    assertThat(after.maps().done())
        .as("map tasks that the new coordinator knows as done")
        .isEqualTo(before.maps().done());
    writer.awaitMore();
    Files.createFile(gate);
    JobStatus end = when(client, job, now -> now.phase().isLast());
    assertThat(end.phase()).as(end.error()).isEqualTo(JobPhase.DONE);
    assertThat(end.counters()).containsEntry("map input records", (long) RECORDS);

    switch (harm) {
      case KILLED -> trio.start(victim);
      case FROZEN -> {
        Await.eventually("a minute", Trio.LIMIT, () -> System.nanoTime() - began > 60e9);
        trio.process(victim).sigcont();
      }
      case CUT_OFF -> trio.links().heal();
    }
    int next = active(trio);
    writer.awaitMore();
    System.out.printf(
        "n%s %s: n%s has the masters; the job went on from %s of %s map tasks; %s files are whole%n",
        victim + 1,
        harm,
        next + 1,
        after.maps().done(),
        after.maps().total(),
        writer.stopAndRead());
  }

  private static JobStatus when(
      MapReduceConnection client, String job, Predicate<JobStatus> wanted) {
    AtomicReference<JobStatus> last = new AtomicReference<>();
    Await.eventually(
        job + " goes on",
        Trio.LIMIT,
        () -> wanted.test(last.updateAndGet(old -> await(client.jobs().status(job)))));
    return last.get();
  }

  /** The time is reported, not judged. Each file has one chunk, which its copies share. */
  @Test
  void aLargeNamespaceMovesWhole() throws Exception {
    String settings =
        "troupe.gfs { sync = flush, replication = 1, master.files = %s, chunkserver.max-replicas = %<s }"
            .formatted((COPIES + 1) * (FILES + 5_000));
    try (Trio trio = new Trio(folder).withAllSystems().with(settings).atFullSpeed().startAll();
        MapReduceConnection client = connect(trio)) {
      GfsConnection files = client.files();
      await(
          Source.range(1, FILES)
              .mapAsyncUnordered(128, i -> put(files, "/many/" + i % 100 + "/" + i))
              .run(files.system()));
      for (int copy = 0; copy < COPIES; copy++) {
        await(files.gfs().snapshot("/many", "/copy" + copy));
      }
      List<Long> millis = new ArrayList<>();
      for (int kill = 0; kill < KILLS; kill++) {
        int victim = active(trio);
        await(files.gfs().mkdirs("/before" + kill));
        long began = System.nanoTime();
        trio.process(victim).kill9();
        await(files.gfs().stat("/before" + kill));
        millis.add((System.nanoTime() - began) / 1_000_000);
        trio.start(victim);
      }
      assertThat(
              IntStream.range(0, 100).map(i -> await(files.gfs().list("/many/" + i)).size()).sum())
          .isEqualTo(FILES);
      List<Long> sorted = millis.stream().sorted().toList();
      long median = (sorted.get((KILLS - 1) / 2) + sorted.get(KILLS / 2)) / 2;
      SoakReport.write(
          "failover",
          "%s files, ms from SIGKILL to the next answer: median %s of %s"
              .formatted(await(files.gfs().contentSummary("/")).files(), median, millis));
    }
  }

  private static MapReduceConnection connect(Trio trio) {
    new Commands(trio).awaitServices();
    return MapReduceConnection.open(
        new KnownCluster(
            trio.data(0).getParent(),
            Trio.ALL.stream().map(trio::place).toList(),
            Optional.empty()));
  }

  /** Once all three are well, and agree on it. */
  private static int active(Trio trio) {
    new Commands(trio).awaitServices();
    Set<String> named = new HashSet<>();
    Await.eventually(
        "all name one master",
        Trio.LIMIT,
        () -> {
          named.clear();
          Trio.ALL.forEach(
              node -> named.add(trio.status(node).at("/services/gfs/master").asText()));
          return named.size() == 1 && !named.contains("");
        });
    return Integer.parseInt(named.iterator().next().substring(1)) - 1;
  }

  private static CompletionStage<FileStatus> put(GfsConnection files, String path) {
    return Source.single(ByteString.fromString(path))
        .runWith(files.gfs().write(path, WriteOptions.create()), files.system());
  }

  /** Writes one file after the other; none may fail. */
  private static final class Writer {
    private final GfsConnection files;
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> writing;
    private volatile boolean stopped;

    Writer(GfsConnection files, String folder) {
      this.files = files;
      this.writing =
          CompletableFuture.runAsync(() -> write(folder), task -> new Thread(task).start());
    }

    private void write(String folder) {
      while (!stopped) {
        acknowledged.add(await(put(files, folder + "/" + acknowledged.size())).path());
        Await.pause(Duration.ofMillis(30));
      }
    }

    void awaitMore() {
      int wanted = acknowledged.size() + 10;
      Await.eventually(
          "files are written", Trio.LIMIT, () -> writing.isDone() || acknowledged.size() >= wanted);
      writing.getNow(null);
    }

    int stopAndRead() {
      stopped = true;
      writing.join();
      for (String path : acknowledged) {
        assertThat(
                await(
                    files
                        .gfs()
                        .read(path)
                        .runFold("", (all, next) -> all + next.utf8String(), files.system())))
            .isEqualTo(path);
      }
      return acknowledged.size();
    }
  }
}
