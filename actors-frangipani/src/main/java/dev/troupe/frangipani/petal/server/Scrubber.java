package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.PetalMessage.Apply;
import dev.troupe.frangipani.petal.PetalMessage.Fetch;
import dev.troupe.frangipani.petal.PetalMessage.Result;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.frangipani.petal.Version;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all copies of a partition once in {@code scrub-period}, and replaces the damaged ones while
 * a good one is left. The primary runs it between requests, and at most one step in a tick. It
 * outlives the epochs, which may be much shorter than a pass.
 */
public final class Scrubber {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  /** The first versions of a range, as many as fit into a message, and where the rest begins. */
  private record Batch(List<Version> versions, BlockKey end) {}

  private final KeyRange partition;
  private final int stripes;
  private final double stripesPerTick;
  private BlockKey next;
  private double dueStripes;
  private boolean ticked;

  /** It begins anywhere, so that a server that restarts often still reaches every block. */
  Scrubber(Epoch epoch, int number) {
    partition = epoch.map.range(number);
    stripes = partition.to().stripe() - partition.from().stripe();
    long period = epoch.settings.ticks(epoch.settings.scrubPeriod());
    stripesPerTick = period == 0 ? 0 : (double) stripes / period;
    next = BlockKey.startOf(partition.from().stripe() + epoch.world.random().nextInt(stripes));
  }

  void tick() {
    dueStripes = Math.min(stripes, dueStripes + stripesPerTick);
    ticked = true;
  }

  boolean isDue() {
    return ticked && dueStripes >= 1;
  }

  /** The members must be equal, and no other order may come before {@code then}. */
  void step(Epoch epoch, Members members, Runnable then) {
    int end = Math.min(partition.to().stripe(), next.stripe() + (int) dueStripes);
    KeyRange range = new KeyRange(next, BlockKey.startOf(end));
    epoch.read(
        replica -> firstOf(range, replica),
        batch ->
            members.ask(
                batch.versions().isEmpty() ? List.of() : members.all,
                new Fetch(batch.versions()),
                copies ->
                    repair(
                        epoch,
                        members,
                        copies,
                        () -> {
                          advanceTo(batch.end());
                          then.run();
                        })));
  }

  private static Batch firstOf(KeyRange range, Replica replica) throws IOException {
    List<Version> index = replica.index(range);
    int count = 0;
    for (int bytes = 0; count < index.size() && bytes < Blocks.BATCH_BYTES; count++) {
      bytes += index.get(count).length();
    }
    boolean isAll = count == index.size() && count < Blocks.BATCH_BLOCKS;
    return new Batch(
        List.copyOf(index.subList(0, count)),
        isAll ? range.to() : index.get(count - 1).key().next());
  }

  private static void repair(
      Epoch epoch, Members members, Map<Long, Result> copies, Runnable then) {
    Map<BlockKey, Version> good = new TreeMap<>();
    Map<BlockKey, Version> damaged = new TreeMap<>();
    List<Server> lacking = new ArrayList<>();
    for (Server server : copies.isEmpty() ? List.<Server>of() : members.all) {
      List<Version> own = copies.get(server.disk()).versions();
      own.forEach(copy -> (copy.bytes() == null ? damaged : good).put(copy.key(), copy));
      if (own.stream().anyMatch(copy -> copy.bytes() == null)) {
        lacking.add(server);
      }
    }
    good.keySet().retainAll(damaged.keySet());
    if (!damaged.isEmpty()) {
      LOG.warn(
          "The scrubber has found {} damaged blocks on {}; other servers have {} of them",
          damaged.size(),
          lacking.stream().map(server -> server.address().node()).toList(),
          good.size());
    }
    // A full disk would fail at the write, and could serve no read.
    boolean repairs = !good.isEmpty() && members.free() > epoch.settings.lastReserve();
    members.ask(
        repairs ? lacking : List.of(), new Apply(List.copyOf(good.values())), done -> then.run());
  }

  private void advanceTo(BlockKey end) {
    dueStripes -= end.stripe() - next.stripe();
    next = end.equals(partition.to()) ? partition.from() : end;
    ticked = false;
  }
}
