package dev.troupe.vmft.arbiter;

import dev.troupe.vmft.VmSettings;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.VmMessage.Heartbeat;
import dev.troupe.vmft.protocol.VmMessage.Report;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What the arbiter has lately heard of the nodes. Only {@link Stage#GONE} is more than a hint. */
final class Nodes {
  private record Heard(Heartbeat beat, long tick) {}

  /** What has gone wrong with a guest's last copies. */
  private record Trouble(String node, int failures, long tick) {}

  private static final int LONGEST_WAIT = 30;

  private final SortedMap<String, Heard> heard = new TreeMap<>();
  private final Map<Long, Trouble> troubles = new HashMap<>();
  private final long timeout;
  private final Predicate<String> isSuspected;
  private long ticks;

  /** With the verdict of the cluster's failure detector. */
  Nodes(VmSettings settings, Predicate<String> isSuspected) {
    this.timeout = settings.timeout();
    this.isSuspected = isSuspected;
  }

  void hear(Heartbeat beat) {
    heard.put(beat.node(), new Heard(beat, ticks));
    beat.reports().stream()
        .filter(report -> report.stage() == Stage.PROTECTED)
        .forEach(report -> troubles.computeIfPresent(report.guest(), (id, old) -> calmed(old)));
  }

  private Trouble calmed(Trouble old) {
    return ticks - old.tick() > 2 * timeout ? null : old;
  }

  void tick(Table table) {
    ticks++;
    heard.values().removeIf(node -> ticks - node.tick() > timeout);
    troubles.keySet().removeIf(guest -> table.guest(guest).isEmpty());
  }

  /** Whether the nodes that are up have had the time to report to this run of the arbiter. */
  boolean hasHeardAll() {
    return ticks >= Math.min(timeout, 6);
  }

  boolean isSilent(String node) {
    return ticks > timeout && !heard.containsKey(node);
  }

  List<Heartbeat> up() {
    return heard.values().stream().map(Heard::beat).toList();
  }

  Optional<Heartbeat> up(String node) {
    return Optional.ofNullable(heard.get(node)).map(Heard::beat);
  }

  Optional<Report> report(Guest guest, CopyId copy) {
    return up(copy.node()).stream()
        .flatMap(beat -> beat.reports().stream())
        .filter(report -> report.guest() == guest.id() && report.copy().equals(copy))
        .findFirst();
  }

  boolean isGone(Guest guest, CopyId copy) {
    return report(guest, copy).filter(report -> report.stage() == Stage.GONE).isPresent();
  }

  /** The guest's next backup goes elsewhere if it can, and later with each failure in a row. */
  void blame(Guest guest, String node) {
    Trouble old = troubles.get(guest.id());
    troubles.put(guest.id(), new Trouble(node, old == null ? 0 : old.failures() + 1, ticks));
  }

  boolean mayTryBackup(Guest guest) {
    Trouble trouble = troubles.get(guest.id());
    return trouble == null
        || ticks - trouble.tick() >= Math.min(trouble.failures(), LONGEST_WAIT) * timeout / 4;
  }

  boolean isDoubtful(Guest guest, String node) {
    Trouble trouble = troubles.get(guest.id());
    return trouble != null && trouble.node().equals(node);
  }

  boolean isSuspected(String node) {
    return isSuspected.test(node);
  }
}
