package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsMessage.ReplicaOrder;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.chunks.NewVersion.Open;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.net.Address;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/** Numbers, sends and repeats the orders of a {@link NewVersion}, and tells who is late. */
final class VersionOrders {

  private final GfsSettings settings;
  private final Servers servers;
  private long lastOrder;

  VersionOrders(GfsSettings settings, Servers servers, RandomGenerator random) {
    this.settings = settings;
    this.servers = servers;
    // Chunkservers know orders by their numbers, so those of the former master must not come again.
    this.lastOrder = random.nextLong() >>> 2;
  }

  void ask(Turn turn, NewVersion next, Address server, LongFunction<ReplicaOrder> order) {
    ask(turn, next, server, 0, order);
  }

  void ask(
      Turn turn,
      NewVersion next,
      Address server,
      long moreNanos,
      LongFunction<ReplicaOrder> order) {
    ReplicaOrder given = order.apply(++lastOrder);
    long until = turn.nanos() + settings.master().orderTimeout().toNanos() + moreNanos;
    next.ask(new Open(server, given, turn.nanos(), until));
    turn.send(server, given);
  }

  Set<String> late(long nanos, NewVersion next) {
    Set<String> late = new TreeSet<>();
    for (Open open : next.open()) {
      if (nanos - open.givenUpNanos > 0) {
        late.add(open.server.node());
      }
    }
    Set<String> needed = new TreeSet<>(next.members.keySet());
    next.open().forEach(open -> needed.add(open.server.node()));
    for (String node : needed) {
      if (!servers.isHeard(node, nanos)) {
        late.add(node);
      }
    }
    return late;
  }

  void repeat(Turn turn, NewVersion next) {
    for (Open open : next.open()) {
      open.repeatAfter(settings.heartbeat(), turn);
    }
  }
}
