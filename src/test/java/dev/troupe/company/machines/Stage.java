package dev.troupe.company.machines;

import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Four machines on a switch, and all that is done to them. Each method prints a row or more. */
final class Stage {

  private static final int MACHINES = 4;
  private static final String PASSWORD = "open sesame";

  private final Table table;
  private final Switch network;
  private final Load load = new Load();
  private final List<Machine> all = new ArrayList<>();

  /** Those whose nodes are members and run. */
  private final List<Machine> members = new ArrayList<>();

  Stage(Path folder, Path troupe, Transport transport, Table table) throws IOException {
    this.table = table;
    this.network = new Switch(transport.address(100));
    Path run = Files.createTempDirectory(folder, "run-");
    Authority authority =
        new Authority(run.resolve("authority"), Path.of("../../docs/operate/security.md"));
    for (int i = 1; i <= MACHINES; i++) {
      Machine machine =
          new Machine(
              "n" + i, transport.address(i), transport.settings(), run.resolve("n" + i), troupe);
      network.connect(machine.name(), machine.address(), Machine.HTTP_PORT);
      Files.createDirectories(machine.etc());
      Files.writeString(machine.etc().resolve("password"), PASSWORD + "\n");
      if (transport == Transport.TLS) {
        authority.issueTo(machine.etc(), machine.address());
      }
      all.add(machine);
    }
  }

  /** What a row is about. */
  private interface Deed {
    /** Does it; returns from when the time until all are in step counts. */
    long act() throws Exception;
  }

  private void play(String what, Optional<Cut> cut, Deed deed) throws Exception {
    load.measure();
    long start = deed.act();
    Recovery recovery = Recovery.await(members, start);
    long stop = load.longestStop();
    List<String> writes = load.acknowledged();
    List<String> lost = Load.missing(writes, members, PASSWORD);
    table.row(what, cut, stop, recovery, writes.size(), lost);
  }

  /** Starts all machines as members. */
  void open() throws Exception {
    configure(all);
    play("all are started", Optional.empty(), () -> start(all));
  }

  /** Starts all but one, and adds that one as the manual says. */
  void openAndAdd() throws Exception {
    Machine added = all.get(MACHINES - 1);
    List<Machine> first = all.subList(0, MACHINES - 1);
    configure(first);
    play("three are started", Optional.empty(), () -> start(first));
    added.configure(all, "joins = on");
    play(
        "the fourth is added",
        Optional.empty(),
        () -> {
          long start = start(List.of(added));
          String address = added.address() + ":" + Machine.CLUSTER_PORT;
          first.get(0).run("members", "add", added.name(), address);
          return start;
        });
    for (Machine machine : first) {
      machine.configure(all, "");
    }
  }

  private static void configure(List<Machine> machines) throws IOException {
    for (Machine machine : machines) {
      machine.configure(machines, "");
    }
  }

  /** Starts nodes one after the other, each once the last one answers. */
  private long start(Collection<Machine> machines) throws Exception {
    long start = System.nanoTime();
    for (Machine machine : machines) {
      start = System.nanoTime();
      machine.start();
      machine.awaitAnswer();
      if (!members.contains(machine)) {
        members.add(machine);
        load.add(machine, PASSWORD);
      }
    }
    return start;
  }

  /** Drops packets for so many seconds. */
  void cut(Cut cut, int seconds) throws Exception {
    String leader = awaitLeader();
    Machine it =
        members.stream()
            .filter(machine -> machine.name().equals(leader) != (cut == Cut.FOLLOWER))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("nobody leads"));
    play(
        "%s, %d s".formatted(cut, seconds),
        Optional.of(cut),
        () -> {
          if (cut.isOfOne()) {
            load.leaveOut(it);
          }
          network.drop(cut.ways(it, members), cut.percent());
          Thread.sleep(Duration.ofSeconds(seconds).toMillis());
          network.heal();
          return System.nanoTime();
        });
  }

  private String awaitLeader() {
    return Await.value(
            "a leader", Recovery.LIMIT, () -> new View(members).leader(), Optional::isPresent)
        .orElseThrow();
  }

  /** A rolling restart: each is stopped and started again while the others serve. */
  void restartEach() throws Exception {
    for (Machine machine : List.copyOf(members)) {
      play(
          machine + " is restarted",
          Optional.empty(),
          () -> {
            load.leaveOut(machine);
            machine.stop();
            return start(List.of(machine));
          });
    }
  }

  /** All are stopped, and started from the last to the first. */
  void startInAnotherOrder() throws Exception {
    List<Machine> order = new ArrayList<>(members);
    Collections.reverse(order);
    play(
        "all are stopped, and started as " + order,
        Optional.empty(),
        () -> {
          for (Machine machine : members) {
            machine.stop();
          }
          return start(order);
        });
  }

  /** The first machine is removed for good, as the manual says; then the others start anew. */
  void removeTheFirst() throws Exception {
    Machine first = members.get(0);
    play(
        first + " is removed for good",
        Optional.empty(),
        () -> {
          load.end(first);
          long start = System.nanoTime();
          members.remove(first);
          members.get(0).run("members", "remove", first.name());
          first.stop();
          return start;
        });
    configure(members);
    restartEach();
    startInAnotherOrder();
  }
}
