package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalSettings;
import dev.troupe.frangipani.petal.Server;
import java.util.Map;
import java.util.stream.Collectors;

/** For how many of a server's ticks its maps have called each other server down. */
public final class Absences {
  /** In units of {@code replace-after}: long enough to bring a machine back. */
  private static final int AWAITED_FOR = 30;

  private final PetalSettings settings;
  private Map<Long, Long> ticks = Map.of();

  public Absences(PetalSettings settings) {
    this.settings = settings;
  }

  public void tick(PetalMap map) {
    ticks =
        map.servers().stream()
            .filter(server -> !server.up())
            .collect(
                Collectors.toMap(Server::disk, down -> ticks.getOrDefault(down.disk(), 0L) + 1));
  }

  /** Whether a replica of the partition is down, and may still come back with its disk. */
  boolean awaitsReplica(PetalMap map, int partition) {
    return map.servers().stream()
        .filter(server -> map.partitions().get(partition).replicas().contains(server.disk()))
        .filter(server -> !runs(map, server.address().node()))
        .anyMatch(
            down ->
                ticks.getOrDefault(down.disk(), 0L)
                    < AWAITED_FOR * settings.ticks(settings.replaceAfter()));
  }

  private static boolean runs(PetalMap map, String node) {
    return map.servers().stream()
        .anyMatch(server -> server.up() && server.address().node().equals(node));
  }
}
