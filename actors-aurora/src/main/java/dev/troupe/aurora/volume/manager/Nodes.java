package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.aurora.volume.VolumeMessage.SegmentReport;
import dev.troupe.aurora.volume.VolumeSettings;
import dev.troupe.aurora.volume.VolumeStatus.SegmentState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one run of the manager has heard of the nodes. None of it is durable, or needed for safety.
 */
final class Nodes {
  private record Heard(Heartbeat beat, long at) {}

  private final VolumeSettings settings;
  private final Map<String, Heard> heard = new TreeMap<>();

  /** When each segment was last reported by its node. */
  private final Map<Long, Long> seenAt = new HashMap<>();

  private long ticks;

  Nodes(VolumeSettings settings) {
    this.settings = settings;
  }

  void onTick(Configuration configuration) {
    ticks++;
    List<Copy> copies = configuration.copies().toList();
    seenAt.keySet().retainAll(copies.stream().map(Copy::id).collect(Collectors.toSet()));
    for (Copy copy : copies) {
      if (isAlive(copy) || !seenAt.containsKey(copy.id())) {
        seenAt.put(copy.id(), ticks);
      }
    }
    long oldest = ticks - settings.ticks(settings.replaceAfter()) - settings.timeoutTicks();
    heard.values().removeIf(node -> node.at() < oldest);
  }

  void onHeartbeat(Heartbeat beat) {
    heard.put(beat.node(), new Heard(beat, ticks));
  }

  /** The age of this run. */
  long ticks() {
    return ticks;
  }

  /** The last heartbeat of a node, however old. */
  Optional<Heartbeat> last(String node) {
    return Optional.ofNullable(heard.get(node)).map(Heard::beat);
  }

  Optional<Heartbeat> alive(String node) {
    return Optional.ofNullable(heard.get(node))
        .filter(it -> ticks - it.at() < settings.timeoutTicks())
        .map(Heard::beat);
  }

  /** Of a node that is alive: whether less than half of its time has run out. */
  boolean isHeardLately(String node) {
    return 2 * (ticks - heard.get(node).at()) < settings.timeoutTicks();
  }

  /** Since the start of this run, if the node was never heard. */
  long silentTicks(String node) {
    return ticks - (heard.containsKey(node) ? heard.get(node).at() : 0);
  }

  List<Heartbeat> alive() {
    return heard.keySet().stream().map(this::alive).flatMap(Optional::stream).toList();
  }

  /** The newest that is known, or 0. */
  long diskOf(String node, Configuration configuration) {
    return Stream.concat(
            last(node).map(Heartbeat::disk).stream(),
            configuration.copies().filter(copy -> copy.node().equals(node)).map(Copy::disk))
        .filter(disk -> disk != 0)
        .findFirst()
        .orElse(0L);
  }

  Set<String> names() {
    return heard.keySet();
  }

  Optional<SegmentReport> report(Copy copy) {
    return reportIn(alive(copy.node()), copy);
  }

  /** An old report will do, because a segment never leaves its epoch for an earlier one. */
  long seenBelow(Copy copy) {
    return reportIn(last(copy.node()), copy).map(SegmentReport::seenBelow).orElse(0L);
  }

  private static Optional<SegmentReport> reportIn(Optional<Heartbeat> heartbeat, Copy copy) {
    return heartbeat.filter(beat -> beat.disk() == copy.disk()).stream()
        .flatMap(beat -> beat.segments().stream())
        .filter(report -> report.id() == copy.id())
        .findFirst();
  }

  SegmentState state(Copy copy) {
    return report(copy).map(SegmentReport::state).orElse(SegmentState.AWAY);
  }

  boolean isAlive(Copy copy) {
    return state(copy) != SegmentState.AWAY;
  }

  /** Whether so many members' disks are heard that a change cannot stay with a minority. */
  boolean hearsQuorum(ProtectionGroup group) {
    Predicate<Copy> isHeard =
        copy -> alive(copy.node()).filter(it -> it.disk() == copy.disk()).isPresent();
    List<Long> ids = group.members().stream().filter(isHeard).map(Copy::id).toList();
    return group.isReadQuorum(ids::contains) || group.isWriteQuorum(isHeard);
  }

  /** Whether it is erased, or away for too long. */
  boolean isLost(Copy copy) {
    long away = ticks - seenAt.getOrDefault(copy.id(), ticks);
    return isErased(copy) || away > settings.ticks(settings.replaceAfter());
  }

  /** Whether its node has another disk now, or it has lost its journal. */
  boolean isErased(Copy copy) {
    return alive(copy.node()).filter(it -> it.disk() != 0 && it.disk() != copy.disk()).isPresent()
        || report(copy).filter(report -> report.state() == SegmentState.AWAY).isPresent();
  }
}
