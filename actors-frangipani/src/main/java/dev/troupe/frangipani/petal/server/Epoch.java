package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.Bundle;
import dev.troupe.frangipani.petal.Partition;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalMessage.Apply;
import dev.troupe.frangipani.petal.PetalSettings;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A Petal server's disk and state under one version of the map of partitions. When the server
 * adopts the next version, it drops the callbacks of this one.
 */
public final class Epoch {
  final PetalMap map;
  final Server self;
  final PetalSettings settings;
  final NodeWorld world;
  private final DiskQueue disk;
  private final Absences absences;
  private final Map<Integer, Scrubber> scrubbers;
  private final Bundles bundles = new Bundles(this::isMember);
  private final Map<Set<Server>, Confirmations> confirmations = new HashMap<>();
  private boolean over;

  /** Of the requests that wait at all its primaries. */
  long waitingBytes;

  public Epoch(
      PetalMap map,
      Server self,
      PetalSettings settings,
      NodeWorld world,
      DiskQueue disk,
      Absences absences,
      Map<Integer, Scrubber> scrubbers) {
    this.map = map;
    this.self = self;
    this.settings = settings;
    this.world = world;
    this.disk = disk;
    this.absences = absences;
    this.scrubbers = scrubbers;
  }

  <T> void read(DiskQueue.Job<T> job, Consumer<T> then) {
    disk.read(job, result -> unlessOver(() -> then.accept(result)));
  }

  void write(List<Version> versions, Runnable then) {
    disk.write(versions, () -> unlessOver(then));
  }

  /** With one sync for all parts of a bundle. */
  void write(int partition, Apply apply, Runnable then) {
    Optional<Bundle> incomplete = apply.bundle().filter(it -> bundles.lacksMore(it, partition));
    if (incomplete.isPresent()) {
      disk.hold(incomplete.get().id(), apply.versions(), () -> unlessOver(then));
    } else {
      write(apply.versions(), then);
    }
  }

  boolean isMember(int partition) {
    Partition servers = map.partitions().get(partition);
    return servers.replicas().contains(self.disk()) || servers.joining().contains(self.disk());
  }

  private void unlessOver(Runnable then) {
    if (!over) {
      then.run();
    }
  }

  void send(Address to, PetalMessage message) {
    world.network().send(to, message);
  }

  long free() {
    return disk.free();
  }

  long used(int partition) {
    return disk.used(map.range(partition));
  }

  boolean awaitsReplica(int partition) {
    return absences.awaitsReplica(map, partition);
  }

  Scrubber scrubber(int partition) {
    return scrubbers.computeIfAbsent(partition, first -> new Scrubber(this, partition));
  }

  Confirmations confirmations(List<Server> members) {
    return confirmations.computeIfAbsent(Set.copyOf(members), first -> new Confirmations());
  }

  void end() {
    over = true;
  }
}
