package dev.troupe.app.zookeeper;

import dev.troupe.app.metrics.Meters;
import dev.troupe.raft.RaftStatus;
import dev.troupe.zookeeper.ServerReport;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** What a node's member of ZooKeeper measures. The node asks for its status before each scrape. */
final class ZooKeeperMeters {
  private static final String PREFIX = "troupe.zookeeper.";

  private final Supplier<Optional<RaftStatus>> member;
  private final long maxTreeBytes;
  private volatile Optional<ServerReport> last = Optional.empty();

  ZooKeeperMeters(Supplier<Optional<RaftStatus>> member, long maxTreeBytes) {
    this.member = member;
    this.maxTreeBytes = maxTreeBytes;
  }

  void show(ServerReport report) {
    last = Optional.of(report);
  }

  void bindTo(MeterRegistry to) {
    var raft = new Meters<>(to, PREFIX, member);
    raft.gauge(
        "leader",
        "1 on the node that leads ZooKeeper's group",
        it -> it.filter(own -> own.role() == RaftStatus.RoleName.LEADER).isPresent() ? 1 : 0);
    raft.gauge(
        "term",
        "The term of ZooKeeper's group; it rises with each election",
        it -> it.map(RaftStatus::term).orElse(0L));
    var meters = new Meters<>(to, PREFIX, () -> last);
    meters.gauge("zxid", "The last transaction in this member's tree", orZero(ServerReport::zxid));
    meters.gauge("znodes", "Znodes in the tree", orZero(ServerReport::znodes));
    meters.gauge(
        "ephemerals", "Znodes that end with their sessions", orZero(ServerReport::ephemerals));
    meters.gauge("tree.bytes", "Heap that the znodes take", orZero(ServerReport::treeBytes));
    meters.gauge("tree.max.bytes", "Heap that the znodes may take", any -> maxTreeBytes);
    meters.gauge("connections", "Clients at this node's port", orZero(ServerReport::connections));
    meters.gauge("watches", "Watches of this node's clients", orZero(ServerReport::watches));
    meters.gauge(
        "requests.outstanding", "Requests without a reply", orZero(ServerReport::outstanding));
    meters.count("packets.received", "Requests of clients", orZero(it -> it.packets().received()));
    meters.count("packets.sent", "Replies and watch events", orZero(it -> it.packets().sent()));
    meters.count("quota.exceeded", "Writes beyond a soft quota", orZero(ServerReport::overQuota));
  }

  private static ToDoubleFunction<Optional<ServerReport>> orZero(
      ToLongFunction<ServerReport> number) {
    return report -> report.map(number::applyAsLong).orElse(0L);
  }
}
