package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.Backoff;
import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.Bundle;
import dev.troupe.frangipani.petal.Partition;
import dev.troupe.frangipani.petal.PetalMessage.Apply;
import dev.troupe.frangipani.petal.PetalMessage.Fetch;
import dev.troupe.frangipani.petal.PetalMessage.Order;
import dev.troupe.frangipani.petal.PetalMessage.Result;
import dev.troupe.frangipani.petal.PetalMessage.Task;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.frangipani.petal.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A primary's way to the servers of its partition: one order at a time, repeated until all have
 * answered.
 */
final class Members {
  private static final Logger LOG = LoggerFactory.getLogger(Members.class);

  final List<Server> backups;
  final List<Server> joining;
  final List<Server> all;
  private final Epoch epoch;
  private final int partition;
  private final Map<Long, Long> free = new TreeMap<>();
  private final List<Server> awaited = new ArrayList<>();
  private final Confirmations confirmations;
  private long number;
  private Order order;
  private Backoff backoff;
  private Map<Long, Result> results;
  private Consumer<Map<Long, Result>> then;

  Members(Epoch epoch, int partition) {
    this.epoch = epoch;
    this.partition = partition;
    Partition servers = epoch.map.partitions().get(partition);
    List<Server> replicas = epoch.map.up(servers.replicas());
    backups = replicas.stream().filter(server -> !server.equals(epoch.self)).toList();
    joining = epoch.map.up(servers.joining());
    all = Stream.concat(replicas.stream(), joining.stream()).toList();
    confirmations = epoch.confirmations(all);
  }

  /** Calls back with the results by disk. */
  void ask(List<Server> servers, Task task, Consumer<Map<Long, Result>> whenAll) {
    if (servers.isEmpty()) {
      whenAll.accept(Map.of());
      return;
    }
    order = new Order(epoch.self.address(), epoch.map.epoch(), partition, ++number, task);
    awaited.addAll(servers);
    results = new TreeMap<>();
    then = whenAll;
    backoff = new Backoff();
    send();
  }

  void apply(List<Version> versions, Runnable whenDurable) {
    apply(versions, Optional.empty(), whenDurable);
  }

  void apply(List<Version> versions, Optional<Bundle> bundle, Runnable whenDurable) {
    ask(all, new Apply(versions, bundle), answers -> whenDurable.run());
  }

  /**
   * Any later primary is, or has been preceded by, a member that has left this epoch. So if all
   * still answer, no write has passed this primary by.
   */
  void confirm(Runnable whenConfirmed) {
    ask(others(), new Apply(List.of()), answers -> whenConfirmed.run());
  }

  /** As {@link #confirm}, in a round that other partitions may share. */
  void confirmRead(Runnable whenConfirmed) {
    confirmations.add(
        answered -> confirm(() -> answered.accept(Map.copyOf(free))),
        told -> {
          free.putAll(told);
          whenConfirmed.run();
        });
  }

  /** Reads from the own disk. Damaged bytes come from another member, if one has them. */
  void load(DiskQueue.Job<List<Version>> job, Consumer<List<Version>> whenLoaded) {
    epoch.read(
        job,
        versions -> {
          List<Version> damaged =
              versions.stream().filter(version -> version.bytes() == null).toList();
          if (damaged.isEmpty()) {
            whenLoaded.accept(versions);
            return;
          }
          fetch(
              damaged,
              (good, lacking) -> {
                LOG.warn(
                    "{} blocks of partition {} are damaged here; other servers have {} of them",
                    damaged.size(),
                    partition,
                    good.size());
                // A full disk would fail at the write, and could serve no read.
                boolean mends = !good.isEmpty() && free() > epoch.settings.lastReserve();
                ask(
                    mends ? lacking : List.of(),
                    new Apply(List.copyOf(good.values())),
                    answers ->
                        whenLoaded.accept(
                            versions.stream()
                                .map(version -> good.getOrDefault(version.key(), version))
                                .toList()));
              });
        });
  }

  /**
   * Calls back with those of the versions whose bytes another member has, and with the members that
   * lack some, this server included. A joining member counts, since equal stamps mean equal bytes.
   */
  void fetch(List<Version> versions, BiConsumer<Map<BlockKey, Version>, List<Server>> whenFetched) {
    ask(
        others(),
        new Fetch(versions),
        answers -> {
          Map<BlockKey, Version> good = new TreeMap<>();
          List<Server> lacking = new ArrayList<>(List.of(epoch.self));
          for (Server server : others()) {
            List<Version> whole =
                answers.get(server.disk()).versions().stream()
                    .filter(version -> version.bytes() != null)
                    .toList();
            whole.forEach(version -> good.put(version.key(), version));
            if (whole.size() < versions.size()) {
              lacking.add(server);
            }
          }
          whenFetched.accept(good, lacking);
        });
  }

  private List<Server> others() {
    return all.stream().filter(server -> !server.equals(epoch.self)).toList();
  }

  /** Whether a replica that is down may still bring back what the members have lost. */
  boolean awaitReplica() {
    return epoch.awaitsReplica(partition);
  }

  void onResult(Result result) {
    if (result.number() == number && awaited.removeIf(server -> server.disk() == result.disk())) {
      free.put(result.disk(), result.free());
      results.put(result.disk(), result);
      if (awaited.isEmpty()) {
        Consumer<Map<Long, Result>> next = then;
        order = null;
        then = null;
        next.accept(results);
      }
    }
  }

  /** For longer than the manager takes to miss a dead server by itself. */
  Stream<Long> unreached() {
    return awaited.stream()
        .filter(
            server ->
                backoff.unansweredTicks() > 2 * epoch.settings.ticks(epoch.settings.downAfter()))
        .map(Server::disk);
  }

  boolean joiningHaveSpace() {
    return joining.stream()
        .allMatch(server -> free.get(server.disk()) > epoch.settings.copyReserve());
  }

  /** Of the fullest disk. */
  long free() {
    free.put(epoch.self.disk(), epoch.free());
    return Collections.min(free.values());
  }

  void tick() {
    if (!awaited.isEmpty() && backoff.isDue()) {
      send();
    }
  }

  private void send() {
    awaited.forEach(server -> epoch.send(server.address(), order));
  }
}
