package dev.troupe.frangipani.petal.manager;

import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalMessage.Heartbeat;
import dev.troupe.frangipani.petal.PetalSettings;
import dev.troupe.frangipani.petal.Server;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the manager has heard of the servers. Silence is counted in the manager's own ticks, so its
 * own pause makes no server look dead.
 */
public final class Liveness {
  private record Heard(Heartbeat heartbeat, long tick) {}

  /** Of a suspected server: a false hint must not leave out one whose heartbeats arrive. */
  private static final int MISSED_HEARTBEATS = 3;

  private final PetalSettings settings;
  private final Hints hints;
  private final SortedMap<Long, Heard> byDisk = new TreeMap<>();
  private long tick;

  /**
   * A server that the manager hears, but another server does not; and until which tick it is left
   * out.
   */
  private long excluded;

  private long excludedUntil;
  private long excludedIn;

  public Liveness(PetalSettings settings, Hints hints) {
    this.settings = settings;
    this.hints = hints;
  }

  public void tick() {
    tick++;
    byDisk.keySet().removeIf(this::isGone);
  }

  public void hear(Heartbeat heartbeat, PetalMap map) {
    byDisk.put(heartbeat.server().disk(), new Heard(heartbeat, tick));
    if (heartbeat.epoch() != map.epoch() || heartbeat.unreached().isEmpty()) {
      return;
    }
    if (tick >= excludedUntil) {
      excluded = heartbeat.unreached().get(0);
      excludedUntil = tick + settings.ticks(settings.replaceAfter());
      excludedIn = map.epoch();
    } else if (map.epoch() > excludedIn) {
      // That has not helped, so the fault may be with the server that complains. After that, all
      // are just slow.
      excluded = heartbeat.server().disk();
      excludedIn = Long.MAX_VALUE;
    }
  }

  private boolean isDown(Server server) {
    long disk = server.disk();
    return isSilent(disk, settings.downAfter())
        || (hints.suspects(server.address().node())
            && isSilent(disk, settings.heartbeat().multipliedBy(MISSED_HEARTBEATS)))
        || (disk == excluded
            && tick < excludedUntil
            && byDisk.keySet().stream()
                    .filter(other -> !isSilent(other, settings.downAfter()))
                    .count()
                > settings.leastCopies());
  }

  boolean hasSpace(long disk) {
    return !byDisk.containsKey(disk)
        || byDisk.get(disk).heartbeat().free() > settings.copyReserve();
  }

  /** The servers of the map and the new ones, as they are now, in the order of their disks. */
  List<Server> servers(PetalMap map) {
    SortedMap<Long, Server> all = new TreeMap<>();
    map.servers().forEach(server -> all.put(server.disk(), server));
    byDisk.forEach((disk, heard) -> all.put(disk, heard.heartbeat().server()));
    return all.values().stream()
        .map(server -> isDown(server) ? server.down(map.lastEpochOf(server.disk())) : server)
        .toList();
  }

  boolean isGone(long disk) {
    return isSilent(disk, settings.downAfter().plus(settings.replaceAfter()));
  }

  private boolean isSilent(long disk, Duration time) {
    Heard heard = byDisk.get(disk);
    return tick - (heard == null ? 0 : heard.tick()) > settings.ticks(time);
  }

  /** Whether each server that is up in this map has sent this manager a heartbeat. */
  public boolean hasHeardAllOf(PetalMap map) {
    return map.servers().stream().allMatch(it -> !it.up() || byDisk.containsKey(it.disk()));
  }

  boolean anyHasBlocks() {
    return byDisk.values().stream().anyMatch(heard -> heard.heartbeat().used() > 0);
  }

  /** No replica acts on an earlier map any more. */
  public boolean allHaveAdopted(PetalMap map) {
    return map.partitions().stream()
        .flatMap(partition -> partition.replicas().stream())
        .allMatch(disk -> in(map, disk).isPresent());
  }

  boolean isSettled(PetalMap map, int partition) {
    return map.primary(partition)
        .flatMap(primary -> in(map, primary.disk()))
        .filter(heartbeat -> heartbeat.settled().contains(partition))
        .isPresent();
  }

  private Optional<Heartbeat> in(PetalMap map, long disk) {
    return Optional.ofNullable(byDisk.get(disk))
        .map(Heard::heartbeat)
        .filter(heartbeat -> heartbeat.epoch() == map.epoch());
  }
}
