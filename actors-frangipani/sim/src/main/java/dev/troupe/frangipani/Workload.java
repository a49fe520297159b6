package dev.troupe.frangipani;

import dev.troupe.frangipani.FileSystemModel.Append;
import dev.troupe.frangipani.FileSystemModel.Chown;
import dev.troupe.frangipani.FileSystemModel.Delete;
import dev.troupe.frangipani.FileSystemModel.Input;
import dev.troupe.frangipani.FileSystemModel.Label;
import dev.troupe.frangipani.FileSystemModel.Link;
import dev.troupe.frangipani.FileSystemModel.Load;
import dev.troupe.frangipani.FileSystemModel.Make;
import dev.troupe.frangipani.FileSystemModel.Names;
import dev.troupe.frangipani.FileSystemModel.Open;
import dev.troupe.frangipani.FileSystemModel.Punch;
import dev.troupe.frangipani.FileSystemModel.Query;
import dev.troupe.frangipani.FileSystemModel.Rename;
import dev.troupe.frangipani.FileSystemModel.Resize;
import dev.troupe.frangipani.FileSystemModel.Stat;
import dev.troupe.frangipani.FileSystemModel.Store;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Two users on each workstation fight over a few names. They move to a new top directory now and
 * then, which keeps the judge's search small.
 */
final class Workload {
  private static final int TOPS = 24;
  private static final Duration TIME_PER_TOP = Duration.ofMillis(600);
  private static final int MAX_UNSYNCED = 3;
  private static final Set<Reason> UNAVAILABLE =
      EnumSet.of(Reason.TIMED_OUT, Reason.LEASE_LOST, Reason.NO_SPACE);

  private record Station(String name, int incarnation, Unsynced unsynced, List<SimUser> users) {
    boolean isIdle() {
      return !unsynced.isSyncing() && users.stream().noneMatch(user -> user.busy);
    }
  }

  private final FrangipaniWorld world;
  private final Sim sim;
  private final History history = new History();
  private final Map<String, Station> stations = new HashMap<>();
  private final Duration start;
  private int calls;
  private int answered;

  Workload(FrangipaniWorld world) {
    this.world = world;
    sim = world.sim;
    IntStream.range(0, TOPS).forEach(top -> world.await("w1", fs -> fs.mkdir("/" + top, 0700)));
    world.await("w1", fs -> fs.mkdir("/bulk", 0700).thenCompose(made -> fs.sync()));
    start = sim.now();
  }

  private Station station(String name) {
    int incarnation = sim.node(name).lives();
    return stations.compute(
        name,
        (same, known) ->
            known != null && known.incarnation() == incarnation
                ? known
                : new Station(
                    name,
                    incarnation,
                    new Unsynced(() -> world.watch.leases.lostAt(name)),
                    List.of(new SimUser(), new SimUser())));
  }

  void step() {
    Station station = station(any(FrangipaniWorld.WORKSTATIONS));
    SimUser user = any(station.users());
    String top = "/" + Math.min(TOPS - 1, sim.now().minus(start).dividedBy(TIME_PER_TOP));
    if (!sim.node(station.name()).isUp()) {
      return;
    } else if (!station.unsynced().isSyncing()
        && station.unsynced().changes() > sim.random().nextInt(3 * MAX_UNSYNCED)) {
      sync(station);
    } else if (!user.busy && station.unsynced().changes() < MAX_UNSYNCED) {
      perform(station, user, top, draw(user.tagIn(top)));
    }
  }

  private Input draw(OptionalInt open) {
    long cell = any(SimUser.OFFSETS);
    int tag = (cell == Long.BYTES ? -1 : 1) * (1 + calls % 511);
    tag += tag > 0 && calls % 8 == 0 ? FileSystemModel.FIFO : 0;
    String path = any(SimUser.PATHS);
    return switch (sim.random().nextInt(open.isPresent() ? 33 : 12)) {
      case 0, 1, 2 ->
          new Make(path, path.equals("/d") || cell == 0 ? FileSystemModel.DIRECTORY : tag);
      case 3 -> new Link(path, any(SimUser.PATHS));
      case 4 -> new Delete(path);
      case 5, 6 -> new Rename(path, any(SimUser.PATHS));
      case 7, 8, 9 -> new Open(path);
      case 10 -> new Stat(path);
      case 11 -> new Names(any(List.of("", "/d")));
      case 12, 13, 14, 15, 16, 17 -> new Store(open.getAsInt(), cell, calls);
      case 18, 19, 20 -> new Resize(open.getAsInt(), cell);
      case 21, 22 -> new Append(open.getAsInt(), calls);
      case 23 -> new Chown(open.getAsInt(), calls);
      case 24, 25, 26 ->
          new Punch(
              open.getAsInt(),
              cell,
              calls % 2 == 0 && cell % Blocks.SIZE == 0 ? Blocks.SIZE : Long.BYTES);
      case 27 -> new Label(open.getAsInt(), calls);
      default -> new Load(open.getAsInt(), cell, calls % 2 == 0);
    };
  }

  private CompletionStage<Object> perform(Station station, SimUser user, String top, Input input) {
    calls++;
    user.busy = true;
    History.Operation operation = history.invoke(station.name(), top, input, now());
    return world
        .on(station.name(), fs -> user.perform(fs, top, input))
        .handle(
            (value, failure) -> {
              Object output = failure == null ? value : reasonOf(failure);
              long at = now();
              user.busy = false;
              world.watch.require(
                  output != Reason.CLOSED && output != Reason.DAMAGED,
                  "a workstation neither stops nor finds damage",
                  input + ": " + failure);
              if (output instanceof Reason reason && UNAVAILABLE.contains(reason)) {
                operation.failed(at);
                user.forgetFile();
              } else {
                station
                    .unsynced()
                    .onAnswer(
                        output.equals(FileSystemModel.OK),
                        () -> {
                          answered++;
                          operation.ok(output, at);
                        },
                        () -> operation.ok(output, now()));
              }
              return output;
            });
  }

  private void sync(Station station) {
    station.unsynced().sync(() -> world.on(station.name(), FrangipaniClient::sync));
  }

  /**
   * What is rarer: an unmount, a check under load, or so much metadata that buckets split and a log
   * record has several blocks.
   */
  void operate() {
    Station station = station(any(FrangipaniWorld.WORKSTATIONS));
    int choice = sim.random().nextInt(3);
    if (choice == 0 && station.isIdle() && sim.node(station.name()).isUp()) {
      stations.remove(station.name());
      station
          .unsynced()
          .sync(() -> world.remount(station.name()))
          .thenRun(() -> world.watch.count("unmounts"));
    } else if (choice == 1) {
      fsck(station.name());
    } else {
      sim.random()
          .ints(24, 0, 64)
          .forEach(
              name ->
                  world.on(
                      station.name(),
                      fs ->
                          fs.symlink("/bulk/" + name, "x".repeat(4000))
                              .exceptionallyCompose(there -> fs.delete("/bulk/" + name))));
    }
  }

  private CompletionStage<Void> fsck(String workstation) {
    return world
        .on(
            workstation,
            fs -> {
              FrangipaniClient own = world.mount(workstation);
              return new Fsck(own, blocks -> {})
                  .check()
                  .whenComplete((report, failure) -> own.unmount());
            })
        .thenAccept(
            report -> {
              world.watch.count("snapshots checked");
              world.watch.require(
                  report.found().isEmpty(), "fsck finds nothing", report.found().toString());
            });
  }

  /**
   * After the faults: reads everything from a new mount, checks the disk, and judges the history.
   */
  void finish() {
    for (String name : FrangipaniWorld.WORKSTATIONS) {
      Station station = station(name);
      sim.runUntil("each call ends", station::isIdle, FrangipaniWorld.LIMIT);
      station.unsynced().sync(() -> world.remount(name));
      sim.runUntil("each unmount ends", station::isIdle, FrangipaniWorld.LIMIT);
    }
    stations.clear();
    IntStream.range(0, TOPS).forEach(top -> readAll("/" + top, ""));
    sim.await(fsck("w2"), FrangipaniWorld.LIMIT);
    Linearizability.violation(history, new FileSystemModel())
        .ifPresent(
            example -> {
              throw sim.failure("every operation is linearizable", example);
            });
  }

  private void readAll(String top, String path) {
    if (read(top, new Names(path)) instanceof List<?> names) {
      names.forEach(name -> readAll(top, path + "/" + name));
    } else if (read(top, new Open(path)) instanceof Integer tag) {
      read(top, new Stat(path));
      SimUser.OFFSETS.forEach(cell -> read(top, new Load(tag, cell, false)));
    }
  }

  private Object read(String top, Query query) {
    Object output =
        sim.await(
            perform(station("w1"), station("w1").users().get(0), top, query),
            FrangipaniWorld.LIMIT);
    world.watch.require(
        !(output instanceof Reason reason && UNAVAILABLE.contains(reason)),
        "without faults each call succeeds",
        query + ": " + output);
    return output;
  }

  CountedReport report() {
    return CountedReport.of(
        sim, calls, answered, group -> group.startsWith("load"), world.watch.counts());
  }

  static Reason reasonOf(Throwable failure) {
    return failure instanceof FrangipaniException refusal
        ? refusal.reason()
        : reasonOf(failure.getCause());
  }

  private <T> T any(List<T> choices) {
    return choices.get(sim.random().nextInt(choices.size()));
  }

  private long now() {
    return sim.now().toNanos();
  }
}
