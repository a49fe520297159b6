package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsMessage.Applied;
import dev.troupe.gfs.GfsMessage.Apply;
import dev.troupe.gfs.GfsMessage.Push;
import dev.troupe.gfs.GfsMessage.Pushed;
import dev.troupe.gfs.GfsMessage.Write;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.Piece;
import dev.troupe.net.Address;
import java.util.List;

/**
 * The flow of data along the chain, and that of control from primary to secondaries (§3.1, §3.2).
 */
final class ReplicaWrites {

  private final World world;

  ReplicaWrites(World world) {
    this.world = world;
  }

  void push(Push push) {
    if (!push.chain().isEmpty()) {
      // Before anything else, so that all disks and links of the chain work at the same time.
      Address next = push.chain().get(0);
      if (push.replyTo() != null && world.network.isCongested(next)) {
        refuse(push, Refusal.BUSY, "too much data waits to be sent to " + next.node());
        return;
      }
      List<Address> rest = List.copyOf(push.chain().subList(1, push.chain().size()));
      world.send(next, new Push(push.replyTo(), push.data(), push.bytes(), push.sums(), rest));
    }
    Piece piece = Piece.of(push.bytes(), push.sums());
    if (!piece.isWellFormed()) {
      refuse(push, Refusal.BAD_REQUEST, "a piece has 1 byte to 1 MiB, and a checksum a block");
    } else if (!world.buffer.put(push.data(), piece, world.now())) {
      refuse(push, Refusal.BUSY, "too much data waits to be written");
    } else {
      if (push.replyTo() != null) {
        world.send(push.replyTo(), new Pushed(push.data(), world.self.node()));
      }
      wakeThoseWhoLackData();
    }
  }

  private void refuse(Push push, Refusal why, String text) {
    if (push.replyTo() != null) {
      world.refuse(push.replyTo(), push.data().number(), why, text);
    }
  }

  private void wakeThoseWhoLackData() {
    List<Long> lacking = List.copyOf(world.lackData);
    world.lackData.clear();
    for (Long handle : lacking) {
      Replica replica = world.replicas.get(handle);
      if (replica != null && replica.secondary != null) {
        replica.secondary.goOn();
      } else if (replica != null && replica.primary != null) {
        replica.primary.takeEarly();
      }
    }
  }

  void write(Write write) {
    Replica replica = world.replicas.get(write.handle());
    if (replica == null || replica.leaving) {
      world.refuse(write.replyTo(), write.id(), Refusal.STALE, "there is no replica of this chunk");
    } else if (replica.primary == null || replica.primary.version != write.version()) {
      world.refuse(write.replyTo(), write.id(), Refusal.STALE, "not the primary of this version");
    } else {
      replica.primary.write(write);
    }
  }

  void apply(Apply order) {
    Replica replica = world.replicas.get(order.handle());
    if (replica == null
        || replica.leaving
        || replica.stored() == null
        || replica.isTorn()
        || replica.version != order.version()
        || replica.primary != null) {
      refuse(order);
      return;
    }
    if (replica.secondary == null) {
      replica.secondary = new Secondary(world, replica, order);
    }
    if (replica.secondary.incarnation == order.incarnation()) {
      replica.secondary.apply(order);
    } else {
      refuse(order);
    }
  }

  private void refuse(Apply order) {
    world.send(
        order.replyTo(),
        new Applied(
            world.self.node(),
            order.handle(),
            order.version(),
            order.serial(),
            Refusal.STALE,
            order.incarnation()));
  }

  void applied(Applied answer) {
    Replica replica = world.replicas.get(answer.handle());
    if (replica != null && replica.primary != null && replica.primary.version == answer.version()) {
      replica.primary.applied(answer);
    }
  }
}
