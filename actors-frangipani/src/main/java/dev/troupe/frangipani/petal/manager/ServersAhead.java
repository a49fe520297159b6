package dev.troupe.frangipani.petal.manager;

import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalMessage.Heartbeat;
import dev.troupe.frangipani.petal.PetalSettings;
import dev.troupe.frangipani.petal.Server;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks the servers that know a map which the manager's journal lacks. That journal is then an
 * older copy: its replicas may have missed writes, and as primaries would undo them on the others.
 */
public final class ServersAhead {
  private final long timeout;

  /** The tick of each one's last heartbeat, by node. */
  private final SortedMap<String, Long> heard = new TreeMap<>();

  private long tick;
  private long lastTickWithout;

  public ServersAhead(PetalSettings settings) {
    timeout = settings.ticks(settings.downAfter());
  }

  /** Whether this server is ahead. Without any map, {@link PetalRules} guards the blocks. */
  public boolean hear(Heartbeat heartbeat, PetalMap map) {
    Server server = heartbeat.server();
    boolean isAhead = map.epoch() > 0 && heartbeat.epoch() > map.lastEpochOf(server.disk());
    if (isAhead) {
      heard.put(server.address().node(), tick);
    }
    return isAhead;
  }

  public void tick() {
    tick++;
    heard.values().removeIf(last -> tick - last > timeout);
    if (heard.isEmpty()) {
      lastTickWithout = tick;
    }
  }

  public boolean any() {
    return !heard.isEmpty();
  }

  /** A manager that has just been replaced hears of later maps too, and must raise no alarm. */
  public boolean isLasting() {
    return tick - lastTickWithout > 2 * timeout;
  }

  public List<String> nodes() {
    return List.copyOf(heard.keySet());
  }
}
