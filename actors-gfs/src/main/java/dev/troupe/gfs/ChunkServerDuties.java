package dev.troupe.gfs;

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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a chunkserver does in all of its states. */
final class ChunkServerDuties {

  /** Damaged replicas that one heartbeat tells of; the others follow when these are gone. */
  private static final int MOST_DAMAGED = 1_000;

  /** Replicas whose files are looked after with each heartbeat. */
  private static final int INSPECTED = 20;

  private static final Logger LOG = LoggerFactory.getLogger(ChunkServerDuties.class);

  final ChunkServerReports reports;
  private final ChunkServerWorld world;
  private final ReplicaReads reads;
  private final ReplicaWrites writes;
  private final ReplicaCopies copies;
  private final ReplicaOrders orders;
  private final ReplicaRereads rereads;
  private final Sweep sample = new Sweep(INSPECTED);
  private long inspected = Long.MIN_VALUE;

  ChunkServerDuties(ChunkServerWorld world) {
    this.world = world;
    this.reports = new ChunkServerReports(world);
    this.reads = new ReplicaReads(world);
    this.writes = new ReplicaWrites(world);
    this.copies = new ReplicaCopies(world);
    this.orders = new ReplicaOrders(world, copies);
    this.rereads = new ReplicaRereads(world);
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
    for (Replica replica : world.replicas.values()) {
      if (replica.primary != null) {
        replica.primary.tick();
      }
    }
    copies.tick();
    world.buffer.expire(world.now());
  }

  /** Shows the master that this chunkserver lives. */
  void heartbeat() {
    List<Long> leases = new ArrayList<>();
    List<Long> damaged = new ArrayList<>();
    long used = 0;
    for (Replica replica : world.replicas.values()) {
      used += replica.tail();
      if (replica.primary != null && replica.primary.isNeeded()) {
        leases.add(replica.handle);
      }
      if (replica.isDamaged() && damaged.size() < MOST_DAMAGED) {
        damaged.add(replica.handle);
      }
    }
    world.send(
        world.master,
        new GfsMessage.Heartbeat(
            world.self,
            world.life,
            world.now(),
            world.free(),
            used,
            List.copyOf(leases),
            List.copyOf(damaged),
            world.draining,
            sample.next(world.replicas).stream().map(replica -> replica.handle).toList()));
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
    rereads.look();
    List<Replica> next =
        world.replicas.tailMap(inspected, false).values().stream().limit(INSPECTED).toList();
    inspected = next.size() < INSPECTED ? Long.MIN_VALUE : next.get(INSPECTED - 1).handle;
    for (Replica replica : next) {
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

  /** Looks whether the folder can be read, and how much room the disk has. */
  void measure() {
    world.disk.run(
        () -> {
          world.store.checkFolder();
          return world.store.free();
        },
        this::measured);
  }

  private void measured(Long free, Throwable failure) {
    if (failure != null && !world.folderUnreadable) {
      LOG.error("The folder of chunks cannot be read; it is tried again", failure);
    } else if (failure == null && world.folderUnreadable) {
      LOG.info("The folder of chunks can be read again");
    }
    world.folderUnreadable = failure != null;
    world.freeOnDisk(failure == null ? free : 0);
  }

  ChunkServerStatus status(String state) {
    int damaged = 0;
    int leases = 0;
    long used = 0;
    for (Replica replica : world.replicas.values()) {
      used += replica.tail();
      damaged += replica.isDamaged() ? 1 : 0;
      leases += replica.primary != null && replica.primary.mayOrder() ? 1 : 0;
    }
    return new ChunkServerStatus(
        state,
        world.master == null ? "" : world.master.node(),
        world.replicas.size(),
        damaged,
        used,
        world.free(),
        world.budget.used(),
        leases,
        world.counters.reads,
        world.counters.readBytes,
        world.counters.writes,
        world.counters.writtenBytes);
  }

  /** Whether it has finished all that it has ordered as a primary. */
  boolean isIdle() {
    return world.replicas.values().stream()
        .allMatch(replica -> replica.primary == null || replica.primary.isIdle());
  }
}
