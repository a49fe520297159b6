package dev.troupe.frangipani.petal.manager;

import dev.troupe.frangipani.petal.Partition;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalSettings;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.frangipani.petal.Snapshots;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the map should be, given what the servers say. */
public final class PetalRules {
  private PetalRules() {}

  /** An equal map if nothing is to change. The epoch is left to the caller. */
  public static PetalMap revise(
      PetalMap map,
      Liveness heard,
      PetalSettings settings,
      int minCopies,
      Predicate<String> leaves) {
    List<Server> servers = heard.servers(map);
    List<Long> up = servers.stream().filter(Server::up).map(Server::disk).toList();
    if (map.epoch() == 0) {
      // Blocks without a map: the manager's journal is lost. A new map would have them overwritten.
      return up.size() < minCopies || heard.anyHasBlocks()
          ? map
          : map.with(minCopies, servers, first(up, settings));
    }
    // A disk that began on one server goes on serving while its second copy is made.
    int min =
        map.partitions().stream()
            .mapToInt(partition -> partition.replicas().size())
            .reduce(minCopies, Math::min);
    List<Long> staying =
        servers.stream().filter(server -> stays(server, servers, heard)).map(Server::disk).toList();
    List<Long> leaving =
        servers.stream()
            .filter(server -> leaves.test(server.address().node()))
            .map(Server::disk)
            .toList();
    List<Long> drained = drained(map, up, leaving, min);
    List<List<Long>> targets =
        PlacementRules.targets(
            map.partitions(),
            without(staying, drained),
            without(up, drained),
            settings.copies(),
            min);
    List<Partition> partitions =
        IntStream.range(0, targets.size())
            .mapToObj(
                i ->
                    move(map.partitions().get(i), heard.isSettled(map, i), targets.get(i), up, min)
                        .joinedOnlyBy(heard::hasSpace))
            .toList();
    return map.with(min, needed(servers, staying, partitions), partitions)
        .with(snapshots(map, heard));
  }

  /** If too many want to leave, those that are empty stay so: they may have been told to go. */
  private static List<Long> drained(PetalMap map, List<Long> up, List<Long> leaving, int min) {
    List<Long> holders = map.partitions().stream().flatMap(it -> it.replicas().stream()).toList();
    return Stream.of(leaving, without(leaving, holders))
        .filter(disks -> without(up, disks).size() >= min)
        .findFirst()
        .orElse(List.of());
  }

  private static List<Server> needed(
      List<Server> servers, List<Long> staying, List<Partition> partitions) {
    Set<Long> disks = new HashSet<>(staying);
    partitions.forEach(partition -> disks.addAll(partition.replicas()));
    return servers.stream().filter(server -> disks.contains(server.disk())).toList();
  }

  private static List<Long> without(List<Long> disks, List<Long> others) {
    return disks.stream().filter(disk -> !others.contains(disk)).toList();
  }

  private static List<Partition> first(List<Long> up, PetalSettings settings) {
    List<Partition> empty =
        Collections.nCopies(settings.partitions(), new Partition(List.of(), List.of(), List.of()));
    return PlacementRules.targets(empty, up, up, settings.copies(), 0).stream()
        .map(targets -> new Partition(targets, List.of(), targets))
        .toList();
  }

  /** Nobody waits for a disk whose node has come back with another one. */
  private static boolean stays(Server server, List<Server> all, Liveness heard) {
    return server.up()
        || (!heard.isGone(server.disk())
            && all.stream()
                .noneMatch(
                    other -> other.up() && other.address().node().equals(server.address().node())));
  }

  /** A server becomes a replica by catching up, and in no other way. */
  private static Partition move(
      Partition now, boolean caughtUp, List<Long> targets, List<Long> up, int min) {
    SortedSet<Long> replicas = new TreeSet<>(now.replicas());
    if (caughtUp) {
      replicas.addAll(now.joining());
    }
    if (replicas.stream().filter(up::contains).count() >= min) {
      replicas.retainAll(up);
    }
    if (targets.size() >= min && up.containsAll(targets) && replicas.containsAll(targets)) {
      replicas.retainAll(targets);
    }
    List<Long> joining =
        targets.stream().filter(disk -> up.contains(disk) && !replicas.contains(disk)).toList();
    return new Partition(List.copyOf(replicas), joining, targets);
  }

  private static Snapshots snapshots(PetalMap map, Liveness heard) {
    Snapshots now = map.snapshots();
    if (now.pending().isPresent() && !map.servesAll()) {
      return now.withPending(Optional.empty());
    } else if (now.pending().isPresent()) {
      return heard.allHaveAdopted(map) ? now.completed() : now;
    }
    return map.servesAll()
            && IntStream.range(0, map.partitions().size()).allMatch(i -> heard.isSettled(map, i))
        ? now.swept()
        : now;
  }
}
