package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The workers that a coordinator has heard of lately, and those that it has lost (§3.3). */
final class WorkerTable {

  private record Known(WorkerReport report, long seenNanos) {}

  /** The longest silent first. */
  private final Map<String, Known> known = new LinkedHashMap<>();

  /** Nodes whose last report is still to be read, the longest waiting first. */
  private final Set<String> unread = new LinkedHashSet<>();

  /** Nodes that were lost, since when. Output on their disks may come back with them. */
  private final Map<String, Long> lost = new HashMap<>();

  /** Takes a report; false if it is older than one that was taken before. */
  boolean take(WorkerReport report, long now) {
    String node = report.worker().node();
    Known before = known.get(node);
    if (before != null
        && before.report().incarnation() == report.incarnation()
        && before.report().number() >= report.number()) {
      return false;
    }
    known.remove(node);
    known.put(node, new Known(report, now));
    unread.add(node);
    lost.remove(node);
    return true;
  }

  boolean isUnread(String node) {
    return unread.contains(node);
  }

  boolean hasUnread() {
    return !unread.isEmpty();
  }

  /** A report says all that the worker's earlier ones did, so only the last one is read. */
  WorkerReport nextUnread() {
    String node = unread.iterator().next();
    unread.remove(node);
    return report(node);
  }

  /** The node's last one; null if it has no worker. */
  WorkerReport report(String node) {
    Known worker = known.get(node);
    return worker == null ? null : worker.report();
  }

  Set<String> nodes() {
    return known.keySet();
  }

  /** Null if the node has no worker. */
  String rack(String node) {
    WorkerReport report = report(node);
    return report == null ? null : report.rack();
  }

  boolean isSilent(String node, long now, Duration timeout) {
    Known worker = known.get(node);
    return worker != null && now - worker.seenNanos() >= timeout.toNanos();
  }

  /** Those that were silent for too long. */
  List<String> silent(long now, Duration timeout) {
    return known.keySet().stream().takeWhile(node -> isSilent(node, now, timeout)).toList();
  }

  void lose(String node, long since) {
    known.remove(node);
    unread.remove(node);
    lost.putIfAbsent(node, since);
  }

  /** Lost nodes that have not come back in time; each is named once. */
  Set<String> giveUp(long now, Duration timeout) {
    Set<String> nodes = new TreeSet<>();
    lost.forEach(
        (node, since) -> {
          if (now - since >= timeout.toNanos()) {
            nodes.add(node);
          }
        });
    lost.keySet().removeAll(nodes);
    return nodes;
  }
}
