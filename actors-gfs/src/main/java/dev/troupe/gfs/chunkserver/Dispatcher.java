package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Applied;
import dev.troupe.gfs.GfsMessage.Apply;
import dev.troupe.gfs.GfsMessage.Bytes;
import dev.troupe.gfs.GfsMessage.FindMaster;
import dev.troupe.gfs.GfsMessage.HeartbeatSeen;
import dev.troupe.gfs.GfsMessage.MasterAt;
import dev.troupe.gfs.GfsMessage.Push;
import dev.troupe.gfs.GfsMessage.Read;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.ReplicaOrder;
import dev.troupe.gfs.GfsMessage.ReportWanted;
import dev.troupe.gfs.GfsMessage.ToChunkServer;
import dev.troupe.gfs.GfsMessage.Write;
import dev.troupe.gfs.common.Sweep;
import java.time.Duration;
import java.util.List;

/** Handles the messages and ticks that a chunkserver treats alike in all its states. */
final class Dispatcher {

  /** Damaged replicas that one heartbeat tells of; the others follow when these are gone. */
  private static final int MAX_DAMAGED = 1_000;

  /** Replicas whose files are looked after with each heartbeat. */
  private static final int INSPECTED = 20;

  final Reports reports;
  private final World world;
  private final ReplicaReads reads;
  private final ReplicaWrites writes;
  private final ReplicaCopies copies;
  private final ReplicaOrders orders;
  private final ReplicaRereads rereads;
  private final ReplicaScrubber scrubber;
  private final Sweep sample = new Sweep(INSPECTED);
  private final Sweep inspected = new Sweep(INSPECTED);

  Dispatcher(World world) {
    this.world = world;
    this.reports = new Reports(world);
    this.reads = new ReplicaReads(world);
    this.writes = new ReplicaWrites(world);
    this.copies = new ReplicaCopies(world);
    this.orders = new ReplicaOrders(world, copies);
    this.rereads = new ReplicaRereads(world);
    this.scrubber = new ReplicaScrubber(world);
  }

  void take(ToChunkServer message) {
    if (message instanceof Push push) {
      writes.push(push);
    } else if (message instanceof Write write) {
      writes.write(write);
    } else if (message instanceof Apply order) {
      writes.apply(order);
    } else if (message instanceof Applied answer) {
      writes.applied(answer);
    } else if (message instanceof Read read) {
      reads.read(read);
    } else if (message instanceof Bytes answer) {
      copies.bytes(answer);
    } else if (message instanceof Refused answer) {
      copies.refused(answer);
    } else if (message instanceof ReplicaOrder order) {
      orders.order(order);
    } else if (message instanceof ReportWanted ask) {
      reports.wanted(ask);
    } else if (message instanceof FindMaster ask && world.master != null) {
      world.send(ask.replyTo(), new MasterAt(world.master));
    }
  }

  /** Time has gone on. */
  void tick() {
    world.roles.tick();
    scrubber.tick();
    copies.tick();
    world.buffer.expire(world.now());
  }

  /** Whether anything has to happen before the next heartbeat. */
  boolean needTicks() {
    return world.roles.needTicks()
        || scrubber.needsTicks()
        || copies.needTicks()
        || world.buffer.bytes() > 0
        || world.mustRegister
        || !world.awaitingDrain.isEmpty();
  }

  /** Shows the master that this chunkserver lives. */
  void heartbeat() {
    heartbeat(Duration.ZERO);
  }

  /** Sends a heartbeat that may wait so long for the node's beat. */
  void heartbeat(Duration slack) {
    List<Long> leases =
        world.roles.primaries().stream()
            .filter(replica -> replica.primary.isNeeded())
            .map(replica -> replica.handle)
            .toList();
    List<Long> damaged =
        world.damaged().stream().limit(MAX_DAMAGED).map(replica -> replica.handle).toList();
    copies.limits.tellIfShort();
    world.network.sendWithBeat(
        world.master,
        new GfsMessage.Heartbeat(
            world.self,
            world.incarnation,
            world.now(),
            world.free(),
            world.disks.usedBytes(),
            leases,
            damaged,
            world.draining,
            sample.next(world.replicas).stream().map(replica -> replica.handle).toList()),
        slack);
  }

  /** The master has answered a heartbeat. */
  void seen(HeartbeatSeen answer) {
    world.mayServeUntil(answer.sentNanos() + Duration.ofMillis(answer.serveMillis()).toNanos());
    for (Long handle : answer.extended()) {
      Replica replica = world.replicas.get(handle);
      if (replica != null && replica.primary != null) {
        replica.primary.extend(answer.sentNanos());
      }
    }
    answer.garbage().forEach(orders::discard);
  }

  /** Looks after a few replicas, others each time, and after those that were unreadable. */
  void inspect() {
    rereads.check();
    for (Replica replica : inspected.next(world.replicas)) {
      if (replica.stored() != null && !replica.isDamaged() && !replica.leaving) {
        replica.change(
            stored -> {
              stored.inspect();
              return stored;
            },
            ignored -> {});
      }
    }
  }

  /** Looks after the disks, and after roles that are over. */
  void measure() {
    world.disks.measure();
    world.roles.expire();
    scrubber.save();
  }

  ChunkServerStatus status(String state) {
    long leases = world.roles.primaries().stream().filter(one -> one.primary.mayOrder()).count();
    return new ChunkServerStatus(
        state,
        world.master == null ? "" : world.master.node(),
        world.replicas.size(),
        world.damaged().size(),
        world.disks.usedBytes(),
        copies.limits.free() > 0 ? world.free() : 0,
        world.budget.used(),
        (int) leases,
        world.counters.reads,
        world.counters.readBytes,
        world.counters.writes,
        world.counters.writtenBytes,
        world.disks.status(),
        scrubber.status());
  }

  /** Whether it has finished all that it has ordered as a primary. */
  boolean isIdle() {
    return world.roles.areIdle();
  }
}
