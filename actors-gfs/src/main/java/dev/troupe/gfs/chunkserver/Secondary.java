package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsMessage.Applied;
import dev.troupe.gfs.GfsMessage.Apply;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.Piece;
import dev.troupe.net.Address;
import java.util.List;
import java.util.TreeMap;

/**
 * A replica that follows a primary (§3.1): applies the mutations of one version in the order of
 * their serial numbers, without a gap.
 */
final class Secondary {
  final long version;

  /** Of the one primary that this version has. */
  final long incarnation;

  private final World world;
  private final Replica replica;
  private final Address primary;

  /** What has come and cannot be applied yet, by serial number. */
  private final TreeMap<Long, Apply> waiting = new TreeMap<>();

  /** The next one; 0 if only its place in the chunk tells which it is. */
  private long next;

  private long applied;
  private boolean owesAnswer;

  Secondary(World world, Replica replica, Apply first) {
    this.world = world;
    this.replica = replica;
    this.version = first.version();
    this.incarnation = first.incarnation();
    this.primary = first.replyTo();
  }

  void apply(Apply order) {
    if (order.serial() <= applied) {
      owesAnswer = true;
      tellPrimary();
    } else if ((next == 0 || order.serial() >= next) && waiting.size() < Primary.MAX_UNDER_WAY) {
      boolean repeated = waiting.put(order.serial(), order) != null;
      goOn();
      // At first it may still be on its way along the chain.
      if (repeated && isNext(order) && waiting.containsKey(order.serial())) {
        refuse(order.serial(), Refusal.NO_DATA);
      }
    }
  }

  private boolean isNext(Apply order) {
    return order.offset() == replica.tail() && (next == 0 || order.serial() == next);
  }

  /** Applies what can be applied now: an order, or its data, has come. */
  void goOn() {
    while (!waiting.isEmpty()) {
      Apply order = waiting.firstEntry().getValue();
      if (next == 0 ? order.offset() > replica.tail() : order.serial() != next) {
        return; // One before it is still to come.
      }
      if (order.offset() != replica.tail()) {
        waiting.clear();
        refuse(order.serial(), Refusal.STALE);
        return;
      }
      if (order.data() != null && world.buffer.get(order.data()) == null) {
        world.lackData.add(replica.handle);
        return;
      }
      waiting.remove(order.serial());
      append(order);
    }
  }

  private void append(Apply order) {
    Piece piece = order.data() == null ? null : world.buffer.get(order.data());
    long bytes = piece == null ? order.zeros() : piece.count();
    if (!replica.takeSpace(bytes)) {
      refuse(order.serial(), Refusal.NO_ROOM);
      return;
    }
    next = order.serial() + 1;
    if (piece == null) {
      replica.append(PrimaryRules.zeros(bytes), refusal -> appended(order.serial(), refusal));
      return;
    }
    world.buffer.take(order.data(), false);
    replica.append(
        List.of(piece),
        refusal -> {
          world.budget.give(bytes);
          appended(order.serial(), refusal);
        });
  }

  private void appended(long serial, Refusal refusal) {
    if (refusal == null) {
      applied = serial;
      owesAnswer = true;
    } else {
      next = 0;
      waiting.clear();
      refuse(serial, refusal);
    }
  }

  /** Says up to which mutation all are on disk, once for all that went there together. */
  void tellPrimary() {
    if (owesAnswer) {
      owesAnswer = false;
      answer(applied, null);
    }
  }

  private void refuse(long serial, Refusal why) {
    answer(serial, why);
  }

  private void answer(long serial, Refusal refusal) {
    world.send(
        primary,
        new Applied(world.self.node(), replica.handle, version, serial, refusal, incarnation));
  }
}
