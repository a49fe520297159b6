package dev.troupe.company.wholenode;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.company.Cli;
import dev.troupe.company.faults.Commands;
import dev.troupe.company.faults.SmallDisks;
import dev.troupe.company.faults.Trio;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Three processes with every role and the default limits, each on a small disk. */
final class Nodes implements AutoCloseable {
  private static final int DISK_MEBIBYTES = 1200;
  private static final String BALLAST = "ballast";
  private static final List<String> SERVICES =
      List.of(
          "store",
          "masters",
          "gfs",
          "mapreduce",
          "frangipani",
          "zookeeper",
          "craq",
          "aurora",
          "vm",
          "tx");

  final Path folder;
  final Trio trio;
  private final SmallDisks disks;
  private final AtomicInteger turn = new AtomicInteger();
  private final AtomicLong leastFree = new AtomicLong(Long.MAX_VALUE);
  private final ScheduledExecutorService gauge = Executors.newSingleThreadScheduledExecutor();

  Nodes(Path folder) throws Exception {
    this.folder = folder;
    disks = SmallDisks.mount(folder, DISK_MEBIBYTES);
    trio =
        new Trio(folder)
            .withAllSystems()
            .with("troupe.node.with = [craq, aurora, vm, tx]")
            .withJavaOptions(
                "-Xmx2g",
                "-XX:+UseSerialGC",
                "-XX:-DontCompileHugeMethods",
                "-XX:MetaspaceSize=256m");
    Trio.ALL.forEach(node -> trio.dataOf(node, disks.of(node).resolve("data")));
    Runnable measure = () -> leastFree.accumulateAndGet(freeMebibytes(), Math::min);
    var unused = gauge.scheduleWithFixedDelay(measure, 0, 20, TimeUnit.MILLISECONDS);
  }

  /** For a client in this JVM. */
  static ActorSystem<Void> application(String name) {
    return ActorSystem.create(Behaviors.empty(), name, ConfigFactory.defaultReference());
  }

  void start() {
    trio.startAll();
    awaitReady();
  }

  /** Waits until each service could lose another node. */
  void awaitReady() {
    trio.awaitWhole();
    for (int node : Trio.ALL) {
      Await.eventually("all services of n" + (node + 1), Trio.LIMIT, () -> requireReady(node));
    }
  }

  private boolean requireReady(int node) throws IOException {
    JsonNode services = trio.status(node).path("services");
    for (String name : SERVICES) {
      JsonNode service = services.path(name);
      if (!service.path("ready").asBoolean()
          || !service.path("settled").asBoolean(true)
          || service.path("degradedPartitions").asInt() > 0
          || !service.path("guests").findValuesAsText("state").stream()
              .allMatch("protected"::equals)) {
        Await.pause(Duration.ofMillis(500));
        throw new IOException(name + " is " + service);
      }
    }
    return true;
  }

  int port(int node, String port) {
    return trio.place(node).port(port);
  }

  List<String> addresses(String port) {
    return Trio.ALL.stream().map(node -> "127.0.0.1:" + port(node, port)).toList();
  }

  /** That of each node in turn. */
  int anyPort(String port) {
    return port(turn.getAndIncrement() % Trio.NODES, port);
  }

  /** Runs a command, and returns what it prints. */
  String troupe(Object... words) throws IOException {
    Cli.Outcome outcome = new Commands(trio).run(words);
    if (outcome.status() != 0) {
      throw new IOException("status " + outcome.status() + ": " + outcome.out() + outcome.err());
    }
    return outcome.out();
  }

  /** Of the fullest disk. */
  long freeMebibytes() {
    return Trio.ALL.stream()
        .mapToLong(node -> disks.of(node).toFile().getUsableSpace() >> 20)
        .min()
        .orElseThrow();
  }

  /** The least that a disk has had since the last call. */
  long takeLeastFreeMebibytes() {
    return Math.min(freeMebibytes(), leastFree.getAndSet(Long.MAX_VALUE));
  }

  void addBallast(long mebibytesLeft) throws IOException {
    for (int node : Trio.ALL) {
      disks.fill(node, BALLAST, mebibytesLeft << 20);
    }
  }

  void removeBallast() throws IOException {
    for (int node : Trio.ALL) {
      Files.deleteIfExists(disks.of(node).resolve(BALLAST));
    }
  }

  void loseAllDisks() throws IOException {
    kill();
    saveLogs("lost");
    for (int node : Trio.ALL) {
      Folders.delete(trio.data(node));
    }
  }

  /** Child JVMs outlive their node for a moment, and keep its disk busy. */
  private void kill() {
    List<ProcessHandle> children =
        Trio.ALL.stream()
            .map(trio::process)
            .filter(process -> process != null && process.isAlive())
            .flatMap(process -> ProcessHandle.of(process.pid()).stream())
            .flatMap(ProcessHandle::descendants)
            .toList();
    trio.close();
    Await.eventually(
        "child JVMs end", Trio.LIMIT, () -> children.stream().noneMatch(ProcessHandle::isAlive));
  }

  private void saveLogs(String suffix) throws IOException {
    Path reports = Files.createDirectories(Path.of("target", "soak"));
    for (int node : Trio.ALL) {
      if (Files.exists(trio.logFile(node))) {
        Path copy = reports.resolve("whole-node-n" + (node + 1) + "-" + suffix + ".log");
        Files.copy(trio.logFile(node), copy, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  @Override
  public void close() throws IOException {
    gauge.shutdown();
    try (disks) {
      kill();
      saveLogs("last");
    }
  }
}
