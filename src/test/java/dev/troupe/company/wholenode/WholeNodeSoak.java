package dev.troupe.company.wholenode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.company.faults.SoakReport;
import dev.troupe.company.faults.Trio;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * All systems on three small disks, each with a client, through full disks, overload, kills and a
 * restore. {@code -Dsoak.phases=fill-gfs,kill} chooses phases by the start of their names.
 */
@Tag("soak")
@Timeout(1800)
@Tag("node")
@Tag("processes")
@Tag("root")
class WholeNodeSoak {
  private static final List<String> PHASES =
      List.of(System.getProperty("soak.phases", "fill,overload,kill,restore").split(","));

  /** Below this a node's Raft members withdraw. */
  private static final int JOURNAL_MEBIBYTES = 128;

  /** Less than the time limits of clients. */
  private static final Duration TO_REFUSE = Duration.ofSeconds(25);

  /** A job must first fill its room. */
  private static final Duration TO_REFUSE_A_JOB = Duration.ofMinutes(3);

  private final long began = System.nanoTime();
  private final StringBuilder report = new StringBuilder();
  private final List<Driver> drivers = new CopyOnWriteArrayList<>();
  private final List<Throwable> findings = new ArrayList<>();
  private Nodes nodes;
  private Driver store;
  private JobWorkload jobs;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    nodes = new Nodes(folder);
    nodes.start();
    say("all services are ready");
    nodes.troupe("shards", "join", "--timeout=120");
    GuestWorkload guest = new GuestWorkload(nodes);
    guest.startGuest();
    GfsWorkload files = new GfsWorkload(nodes);
    jobs = new JobWorkload(nodes, files);
    Stream.of(
            jobs,
            files,
            new FrangipaniWorkload(nodes),
            new CraqWorkload(nodes),
            new AuroraWorkload(nodes),
            guest,
            new TxWorkload(nodes),
            new ZooKeeperWorkload(nodes))
        .map(Driver::new)
        .forEach(drivers::add);
    store = new Driver(new StoreWorkload(nodes));
    drivers.add(store);
    drivers.forEach(Driver::start);
    awaitWrites();
  }

  @AfterEach
  void stop() throws Exception {
    try {
      SoakReport.write("whole-node", report.toString());
      drivers.forEach(Driver::requestStop);
      disconnect();
    } finally {
      if (nodes != null) {
        nodes.close();
      }
    }
  }

  @Test
  void nothingThatWasAcknowledgedIsLost() throws Exception {
    for (Driver driver : drivers) {
      if (driver.workload instanceof Filler filler) {
        phase("fill-" + filler.name(), () -> fill(filler));
      }
    }
    phase("overload", this::overload);
    phase("kill", this::killEach);
    phase("restore", this::restore);
    stopAndCheck();
    say("the count of " + jobs.countAll() + " words is exact");
    assertThat(findings).isEmpty();
  }

  /** A failure fails the test only at its end, so that one run shows all. */
  private boolean passes(String name, Executable step) {
    try {
      step.execute();
      return true;
    } catch (Throwable e) {
      say(
          "FAILED "
              + name
              + ": "
              + e
              + (e.getCause() == null ? "" : "; " + e.getCause())
              + nodes.trio);
      findings.add(new AssertionError(name + ": " + e, e));
      return false;
    }
  }

  private void phase(String name, Executable body) throws Exception {
    if (PHASES.stream().noneMatch(name::startsWith)) {
      return;
    }
    say("== " + name);
    passes(name, body);
    nodes.removeBallast();
    awaitWrites();
    Trio.ALL.forEach(nodes.trio::checkAlive);
    long min = nodes.takeLeastFreeMebibytes();
    say("each disk has kept " + min + " MiB free");
    if (min < JOURNAL_MEBIBYTES) {
      findings.add(new AssertionError(name + " has taken the journal's room"));
    }
  }

  private void fill(Filler filler) throws Exception {
    if (filler.startsAt().isPresent()) {
      nodes.addBallast(filler.startsAt().getAsInt());
    }
    Refusal refusal = fillUntilRefused(filler);
    say(
        "piece %s is refused after %s ms: %s"
            .formatted(refusal.piece(), refusal.took().toMillis(), refusal.text()));
    try {
      assertThat(refusal.text()).containsPattern(filler.refusal());
      assertThat(refusal.took())
          .isLessThan(filler instanceof JobWorkload ? TO_REFUSE_A_JOB : TO_REFUSE);
      if (!filler.startsAt().equals(Filler.NEAR_LOG_LIMIT)) {
        store.workload.write(-1);
      }
      check(10);
    } finally {
      filler.free(refusal.piece() + 1);
    }
    say("reads are checked, and the pieces are deleted");
  }

  private record Refusal(int piece, Duration took, String text) {}

  private static Refusal fillUntilRefused(Filler filler) {
    for (int piece = 0; ; piece++) {
      long asked = System.nanoTime();
      try {
        filler.fill(piece);
      } catch (Exception e) {
        return new Refusal(
            piece, Duration.ofNanos(System.nanoTime() - asked), e.toString().strip());
      }
    }
  }

  private void overload() throws InterruptedException {
    long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    Runnable spin =
        () -> {
          while (System.nanoTime() < end) {}
        };
    List<Thread> threads =
        Stream.generate(() -> new Thread(spin, "overload"))
            .limit(20L * Runtime.getRuntime().availableProcessors())
            .toList();
    threads.forEach(Thread::start);
    for (Thread thread : threads) {
      thread.join();
    }
    say(
        "the load average is "
            + Math.round(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()));
    nodes.awaitReady();
  }

  /** So each leader, master and primary dies at least once. */
  private void killEach() throws Exception {
    for (int node : Trio.ALL) {
      nodes.awaitReady();
      nodes.trio.process(node).kill9();
      say("n" + (node + 1) + " is killed");
      try {
        awaitWrites();
      } finally {
        nodes.trio.start(node);
      }
    }
    nodes.awaitReady();
  }

  private void restore() throws Exception {
    Path backup = nodes.folder.resolve("nightly");
    say("backup under load:\n" + nodes.troupe("backup", "--all", backup));
    try {
      stopAndCheck();
      disconnect();
      drivers.removeIf(driver -> !driver.workload.isInBackups());
      say("backup of the rest:\n" + nodes.troupe("backup", "--all", backup));
      nodes.loseAllDisks();
      nodes.start();
      say("all disks were lost, and the cluster is empty");
      assertThatThrownBy(() -> nodes.troupe("backup", "--all", backup))
          .hasMessageContaining("cluster");
      say("restore:\n" + nodes.troupe("restore", backup));
      check(Integer.MAX_VALUE);
    } finally {
      drivers.forEach(Driver::start);
    }
  }

  private void awaitWrites() {
    drivers.forEach(Driver::requestWrite);
    for (Driver driver : List.copyOf(drivers)) {
      if (!passes("writing to " + driver.workload.name(), driver::awaitWrite)) {
        driver.requestStop();
        drivers.remove(driver);
      }
    }
    say("writes go on; acknowledged/tried: " + drivers);
  }

  private void stopAndCheck() throws Exception {
    drivers.forEach(Driver::requestStop);
    for (Driver driver : drivers) {
      driver.awaitStop();
    }
    check(Integer.MAX_VALUE);
    say("all acknowledged writes are checked: " + drivers);
  }

  private void check(int max) {
    for (Driver driver : drivers) {
      passes("reading from " + driver.workload.name(), () -> driver.check(max));
    }
  }

  private void disconnect() throws Exception {
    for (Driver driver : drivers) {
      driver.workload.disconnect();
    }
  }

  private void say(String text) {
    long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
    String line =
        "%4s s %4s MiB free  %s%n".formatted(seconds, nodes.freeMebibytes(), text.strip());
    System.out.print(line);
    report.append(line);
  }
}
