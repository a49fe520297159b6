package dev.troupe.bench.everyday;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.process.PidFile;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.Action;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.Nodes;
import dev.troupe.bench.launch.PortRow;
import dev.troupe.bench.launch.ProcessorTime;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.network.Deployment;
import dev.troupe.bench.network.InitCluster;
import dev.troupe.bench.network.Login;
import dev.troupe.bench.node.ProcessMemory;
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
   * @param calls how long each work at a port lasts
   */
  public record Plan(Duration rest, Duration idle, int files, int kills, Duration calls) {}

  private static final Duration LIMIT = Duration.ofMinutes(30);
  private static final int PORTS = 40;

  private final Plan plan;
  private final Deployment deployment;
  private final Path folder;
  private Nodes nodes;
  private final BiConsumer<Work, Stint> results;

  /** The folder is emptied. */
  public EverydayTurn(
      Deployment deployment, Plan plan, Path folder, BiConsumer<Work, Stint> results) {
    this.plan = plan;
    this.deployment = deployment;
    this.folder = folder;
    this.results = results;
  }

  /** Returns the resident bytes of the largest idle node. Fails if an answer is wrong. */
  public long withDefaultRoles() throws IOException, InterruptedException {
    Folders.empty(folder);
    nodes = deployment.nodes(folder, "");
    long resident = 0;
    AtExit end = AtExit.of(nodes::close);
    try (end) {
      measure(new Work("up", "start"), 1, this::start);
      Thread.sleep(plan.rest().toMillis());
      measure(
          new Work("idle", "second"),
          plan.idle().toSeconds(),
          () -> Thread.sleep(plan.idle().toMillis()));
      for (ProcessHandle node : processes()) {
        resident = Math.max(resident, ProcessMemory.of(node.pid()).resident().orElse(0));
      }
      countWords();
      awaitCompilers();
      if (plan.files() > 0) {
        new CommandWorks(nodes.folder(), this::command).copies(plan.files());
      }
      if (nodes instanceof TroupeNodes local) {
        killLeaders(local);
      }
    }
    Folders.delete(folder);
    return resident;
  }

  /** Times the ports and the small commands on new nodes. */
  public void withAllRoles() throws IOException, InterruptedException {
    nodes = deployment.nodes(folder, "");
    AtExit end = AtExit.of(nodes::close);
    try (end) {
      nodes.start(3, "--with=craq,aurora,vm");
      awaitCompilers();
      Optional<Login> login =
          nodes instanceof InitCluster secured ? Optional.of(secured.login()) : Optional.empty();
      PortClients clients = new PortClients(nodes.cluster().places().get(0), login);
      PortWorks ports = new PortWorks(plan.calls(), new StopWatch(processes()), results);
      ports.run("Redis", clients.redis());
      ports.run("ZooKeeper", clients.zooKeeper());
      ports.run("memcached", clients.memcached());
      ports.run("PostgreSQL", clients.postgres());
      ports.run("Hrana", clients.hrana());
      ports.run("WebHDFS", clients.webHdfs());
      ports.run("SFTP", clients.sftp(folder));
      awaitCompilers();
      new CommandWorks(folder, this::command).small();
    }
    Folders.delete(folder);
  }

  private void start() throws IOException, InterruptedException {
    if (nodes instanceof TroupeNodes local) {
      local.up(PortRow.free(PORTS), 3);
    } else {
      nodes.start(3);
    }
  }

  private void command(Work work, long amount, List<String> words)
      throws IOException, InterruptedException {
    String[] options = words.stream().skip(1).toArray(String[]::new);
    measure(work, amount, () -> nodes.troupe(LIMIT, words.get(0), options));
  }

  private void killLeaders(TroupeNodes local) throws IOException, InterruptedException {
    for (int kill = 0; kill < plan.kills(); kill++) {
      if (kill > 0) {
        local.revive();
      }
      Thread.sleep(plan.idle().toMillis() / 2);
      killLeader(kill);
    }
  }

  /** The JIT compilers go on for seconds after a work, which would count for the next one. */
  private void awaitCompilers() throws InterruptedException {
    Thread.sleep(plan.idle().toMillis());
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

  private void measure(Work work, long amount, Action step)
      throws IOException, InterruptedException {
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

  /** By the nodes, their tasks, and the commands, which are this JVM's children that have ended. */
  private Duration used() throws IOException {
    Duration ofNodes = new ProcessorTime(processes()).used();
    return ofNodes
        .plus(new ProcessorTime(List.of(ProcessHandle.current())).used())
        .minus(new ProcessorTime(ProcessHandle.current().children().toList()).used())
        .minus(ProcessorTime.own());
  }

  /** From their files, since a command that asks for them would be measured too. */
  private List<ProcessHandle> processes() throws IOException {
    if (nodes instanceof InitCluster) {
      return nodes.processes();
    }
    List<ProcessHandle> all = new ArrayList<>();
    for (String node : List.of("n1", "n2", "n3")) {
      PidFile.running(nodes.folder().resolve(node).resolve("node.pid")).ifPresent(all::add);
    }
    return all;
  }
}
