package dev.troupe.app.zookeeper;

import dev.troupe.raft.RaftStatus;
import dev.troupe.zookeeper.ServerReport;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
    flag(
        to,
        "leader",
        "1 on the node that leads ZooKeeper's group",
        raft -> raft.role() == RaftStatus.RoleName.LEADER);
    Gauge.builder(PREFIX + "term", () -> member.get().map(RaftStatus::term).orElse(0L))
        .description("The term of ZooKeeper's group; it rises with each election")
        .register(to);
    gauge(to, "zxid", "The last transaction in this member's tree", ServerReport::zxid);
    gauge(to, "znodes", "Znodes in the tree", ServerReport::znodes);
    gauge(to, "ephemerals", "Znodes that end with their sessions", ServerReport::ephemerals);
    gauge(to, "tree.bytes", "Heap that the znodes take", ServerReport::treeBytes);
    Gauge.builder(PREFIX + "tree.max.bytes", () -> maxTreeBytes)
        .description("Heap that the znodes may take")
        .register(to);
    gauge(to, "connections", "Clients at this node's port", ServerReport::connections);
    gauge(to, "watches", "Watches of this node's clients", ServerReport::watches);
    gauge(to, "requests.outstanding", "Requests without a reply", ServerReport::outstanding);
    count(to, "packets.received", "Requests of clients", it -> it.packets().received());
    count(to, "packets.sent", "Replies and watch events", it -> it.packets().sent());
    count(to, "quota.exceeded", "Writes beyond a soft quota", ServerReport::overQuota);
  }

  private void flag(MeterRegistry to, String name, String meaning, Predicate<RaftStatus> holds) {
    Gauge.builder(PREFIX + name, () -> member.get().filter(holds).isPresent() ? 1 : 0)
        .description(meaning)
        .register(to);
  }

  private void gauge(
      MeterRegistry to, String name, String meaning, ToLongFunction<ServerReport> number) {
    Gauge.builder(PREFIX + name, this, of -> of.value(number)).description(meaning).register(to);
  }

  private void count(
      MeterRegistry to, String name, String meaning, ToLongFunction<ServerReport> number) {
    FunctionCounter.builder(PREFIX + name, this, of -> of.value(number))
        .description(meaning)
        .register(to);
  }

  private long value(ToLongFunction<ServerReport> number) {
    return last.map(number::applyAsLong).orElse(0L);
  }
}
