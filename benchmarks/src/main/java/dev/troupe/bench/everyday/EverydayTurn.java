package dev.troupe.bench.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.ops.Json;
import dev.troupe.app.ops.PidFile;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.PortRow;
import dev.troupe.bench.launch.ProcessorTime;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Takes three new nodes of one checkout through all works, with default settings and no warm-up.
 */
public final class EverydayTurn {

  /**
   * The sizes of the works.
   *
   * @param rest between the start and the idle work
   */
  public record Plan(Duration rest, Duration idle, int files, int kills) {}

  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  private static final Duration LIMIT = Duration.ofMinutes(30);
  private static final int PORTS = 40;
  private static final int LISTINGS = 3;
  private static final int FILES_IN_FOLDER = 100;

  private final Plan plan;
  private final TroupeNodes nodes;
  private final BiConsumer<Work, Stint> results;

  /** The folder is emptied. */
  public EverydayTurn(Checkout checkout, Plan plan, Path folder, BiConsumer<Work, Stint> results) {
    this.plan = plan;
    this.nodes = new TroupeNodes(checkout.launcher(), folder, "");
    this.results = results;
  }

  /** Fails if an answer is wrong. */
  public void run() throws IOException, InterruptedException {
    Folders.empty(nodes.folder());
    AtExit end = AtExit.of(nodes::close);
    try (end) {
      int port = PortRow.free(PORTS);
      measure(new Work("up", "start"), 1, () -> nodes.up(port, 3));
      Thread.sleep(plan.rest().toMillis());
      measure(
          new Work("idle", "second"),
          plan.idle().toSeconds(),
          () -> Thread.sleep(plan.idle().toMillis()));
      list();
      countWords();
      awaitCompilers();
      putFiles();
      for (int kill = 0; kill < plan.kills(); kill++) {
        if (kill > 0) {
          nodes.revive();
        }
        Thread.sleep(plan.idle().toMillis() / 2);
        killLeader(kill);
      }
    }
    Folders.delete(nodes.folder());
  }

  /** The JIT compilers go on for seconds after a work, which would count for the next one. */
  private void awaitCompilers() throws InterruptedException {
    Thread.sleep(plan.idle().toMillis());
  }

  private void list() throws IOException, InterruptedException {
    measure(
        new Work("gfs ls", "command"),
        LISTINGS,
        () -> {
          for (int i = 0; i < LISTINGS; i++) {
            nodes.troupe(LIMIT, "gfs", "ls", "/");
          }
        });
  }

  private void putFiles() throws IOException, InterruptedException {
    Path tree = nodes.folder().resolve("tree");
    long bytes = 0;
    for (int i = 0; i < plan.files(); i++) {
      Path folder = Files.createDirectories(tree.resolve("folder-" + i / FILES_IN_FOLDER));
      bytes += Files.size(Files.writeString(folder.resolve("file-" + i), "line " + i + "\n"));
    }
    measure(
        new Work("gfs put -r", "file"),
        plan.files(),
        () -> nodes.troupe(LIMIT, "gfs", "put", "-r", tree.toString(), "/tree"));
    JsonNode sum =
        Json.MAPPER
            .readTree(nodes.troupe(LIMIT, "gfs", "du", "-s", "--json", "/tree"))
            .at("/files/0");
    expect(plan.files(), sum.path("files").asInt());
    expect(bytes, sum.path("length").asLong());
  }

  private void countWords() throws IOException, InterruptedException {
    Path line = Files.writeString(nodes.folder().resolve("line"), "to be or not to be\n");
    nodes.troupe(LIMIT, "gfs", "put", line.toString(), "/line");
    awaitCompilers();
    measure(
        new Work("first word count", "job"),
        1,
        () -> nodes.troupe(LIMIT, "mr", "wordcount", "/line", "/counts"));
    expect(
        List.of("be\t2", "not\t1", "or\t1", "to\t2"),
        nodes.troupe(LIMIT, "gfs", "cat", "/counts/part-*").lines().sorted().toList());
  }

  private void killLeader(int number) throws IOException, InterruptedException {

    List<ProcessHandle> survivors = processes();
    List<Endpoint> followers = new ArrayList<>();
    List<ProcessHandle> leaders = new ArrayList<>();
    for (JsonNode node : nodes.anyStatus().path("nodes")) {
      if (TroupeNodes.leadsStore(node)) {
        ProcessHandle.of(node.path("pid").asLong()).ifPresent(leaders::add);
      } else {
        followers.add(
            new Endpoint(node.path("name").asText(), "127.0.0.1", node.at("/ports/redis").asInt()));
      }
    }
    if (leaders.size() != 1) {
      throw new IOException("the store has " + leaders.size() + " leaders");
    }
    survivors.removeAll(leaders);
    try (StoreClient store = new StoreClient(followers, Optional.empty(), Duration.ofMinutes(1))) {
      store.write("SET", "before" + number, "1");
      Stint pause =
          new StopWatch(survivors)
              .time(
                  1,
                  none -> {
                    leaders.get(0).destroyForcibly();
                    Thread.sleep(20); // a dying leader might answer one more write
                    store.write("SET", "after" + number, "1");
                  });
      expect(2L, store.read("EXISTS", "before" + number, "after" + number));
      results.accept(new Work("pause after a kill", "kill"), pause);
    }
  }

  private static void expect(Object expected, Object found) throws IOException {
    if (!expected.equals(found)) {
      throw new IOException("expected " + expected + ", but found " + found);
    }
  }

  private void measure(Work work, long amount, Step step) throws IOException, InterruptedException {
    Duration before = used();
    Stint timed = new StopWatch(List.of()).time((double) amount, none -> step.run());
    results.accept(
        work,
        new Stint(
            timed.amount(),
            timed.time(),
            used().minus(before),
            timed.p50Millis(),
            timed.p99Millis(),
            timed.counts()));
  }

  /** By the nodes, their tasks, and the commands, which are children of this JVM. */
  private Duration used() throws IOException {
    Duration ofNodes = new ProcessorTime(processes()).used();
    return ofNodes
        .plus(new ProcessorTime(List.of(ProcessHandle.current())).used())
        .minus(ProcessorTime.own());
  }

  /** From their files, since a command that asks for them would be measured too. */
  private List<ProcessHandle> processes() throws IOException {
    List<ProcessHandle> all = new ArrayList<>();
    for (String node : List.of("n1", "n2", "n3")) {
      PidFile.running(nodes.folder().resolve(node).resolve("node.pid")).ifPresent(all::add);
    }
    return all;
  }
}
