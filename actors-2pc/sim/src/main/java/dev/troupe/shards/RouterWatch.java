package dev.troupe.shards;

import dev.troupe.shards.StoreWorld.Asked;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import dev.troupe.shards.protocol.ShardMessage.DecideTried;
import dev.troupe.shards.protocol.ShardMessage.GetVote;
import dev.troupe.shards.protocol.ShardMessage.Prepare;
import dev.troupe.shards.protocol.ShardMessage.Trial;
import dev.troupe.tx.sim.World;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Judges what routers ask for their transactions. */
final class RouterWatch {
  private final World world;
  private final Map<TransactionId, NavigableSet<String>> askedToLock = new HashMap<>();
  private final Map<Long, Long> latestOfSeries = new HashMap<>();
  private final Map<String, Long> seriesOfLastStep = new HashMap<>();
  private final Map<TransactionId, Long> firstAskedAt = new HashMap<>();

  RouterWatch(World world) {
    this.world = world;
  }

  void see(Asked asked) {
    if (asked.request() instanceof Prepare prepare) {
      lock(asked, prepare.id());
    } else if (asked.request() instanceof Decide decide) {
      decide(asked, decide);
    } else if (asked.request() instanceof Trial trial) {
      lock(asked, trial.prepare().id());
    } else if (asked.request() instanceof DecideTried tried) {
      decide(asked, tried.decide());
    } else if (asked.request() instanceof GetVote get) {
      step(asked, get.id());
      world.require(
          askedToLock.get(get.id()).last().equals(asked.group()),
          "a transaction waits only at the last group that it has asked",
          get);
    }
  }

  private void decide(Asked asked, Decide decide) {
    TransactionId id = decide.own().id();
    lock(asked, id);
    boolean isBackup = decide.work().operations().isEmpty();
    world.require(
        isBackup || decide.votes().keySet().equals(askedToLock.get(id).headSet(asked.group())),
        "a decision has the vote of each participant",
        id);
  }

  private void lock(Asked asked, TransactionId id) {
    step(asked, id);
    long now = world.sim.now().toNanos();
    Long first = firstAskedAt.putIfAbsent(id, now);
    if (first != null && first == now) {
      world.count("prepares at once");
    }
    askedToLock.computeIfAbsent(id, any -> new TreeSet<>()).add(asked.group());
  }

  private void step(Asked asked, TransactionId id) {
    world.require(
        latestOfSeries.merge(id.router(), id.number(), Math::max) == id.number(),
        "a series has one transaction at a time",
        id);
    Long before = seriesOfLastStep.put(asked.node(), id.router());
    if (before != null && before != id.router() && askedToLock.containsKey(id)) {
      world.count("transactions side by side");
    }
  }
}
