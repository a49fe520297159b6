package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.CreateReplica;
import dev.troupe.gfs.GfsMessage.CutReplica;
import dev.troupe.gfs.GfsMessage.GrantLease;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaOrder;
import dev.troupe.gfs.GfsMessage.RevokeLease;
import dev.troupe.gfs.GfsMessage.TakeVersion;
import dev.troupe.gfs.GfsMessage.VerifyReplica;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.StoredReplica;
import dev.troupe.gfs.protocol.ReplicaReport;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Carries out the master's orders about replicas. An order may come twice, and late: it changes
 * nothing where it is done already, and is refused where the replica has gone on.
 */
final class ReplicaOrders {

  /** Why an order cannot be done on the replica as it stands on disk. */
  private static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    RefusedException(String message) {
      super(message);
    }
  }

  /** The master counts its orders from above this. */
  private static final long NO_ORDER = 0;

  private static final int CREATIONS_KEPT = 4096;

  private final Set<CreateReplica> created = new LinkedHashSet<>();
  private final World world;
  private final ReplicaCopies copies;

  ReplicaOrders(World world, ReplicaCopies copies) {
    this.world = world;
    this.copies = copies;
  }

  void order(ReplicaOrder order) {
    Replica replica = world.replicas.get(order.handle());
    if (replica != null && replica.leaving) {
      refuse(order, 0, Refusal.NOT_YET, "an older replica is being deleted");
    } else if (order instanceof CreateReplica create) {
      create(create, replica);
    } else if (order instanceof CopyReplica copy) {
      copies.begin(copy, replica);
    } else if (replica == null) {
      refuse(order, 0, Refusal.NOT_FOUND, "there is no replica of this chunk");
    } else if (replica.version > order.version()) {
      refuse(order, replica.tail(), Refusal.STALE, "the replica has version " + replica.version);
    } else if (order instanceof TakeVersion) {
      takeVersion(order, replica);
    } else if (replica.version < order.version()) {
      refuse(order, replica.tail(), Refusal.STALE, "the replica has version " + replica.version);
    } else if (order instanceof CutReplica cut) {
      cut(cut, replica);
    } else if (order instanceof GfsMessage.MeasureReplica) {
      answer(order, replica, replica.stored() == null ? Refusal.NOT_YET : null);
    } else if (order instanceof VerifyReplica) {
      verify(order, replica);
    } else if (order instanceof GrantLease grant) {
      if (world.draining) {
        refuse(order, replica.tail(), Refusal.STALE, "the node is about to go");
      } else {
        grant(grant, replica);
      }
    } else if (order instanceof RevokeLease) {
      revoke(order, replica);
    }
  }

  private void create(CreateReplica order, Replica known) {
    if (known != null && known.tail() > 0 && !created.contains(order)) {
      refuse(order, known.tail(), Refusal.STALE, "a replica of this handle has bytes already");
    } else if (known != null) {
      takeVersion(order, known);
    } else if ((order.incarnation() != 0 && order.incarnation() != world.incarnation)
        || created.contains(order)) {
      refuse(order, 0, Refusal.STALE, "the replica may have been made and lost since this order");
    } else {
      make(order, world.draining ? null : diskFor(order));
    }
  }

  private ChunkDisk diskFor(CreateReplica order) {
    ChunkDisk withSpace = copies.limits.choose(order.handle(), 0);
    return withSpace == null && order.mayOverdraw() && copies.limits.free() > 0
        ? world.disks.chooseAmongFull(order.handle())
        : withSpace;
  }

  private void make(CreateReplica order, ChunkDisk disk) {
    if (disk == null) {
      refuse(order, 0, Refusal.NO_ROOM, copies.limits.whyNoSpace());
      return;
    }
    Replica made = new Replica(world, disk, order.handle(), order.version());
    made.mayOverdraw = order.mayOverdraw();
    world.replicas.put(order.handle(), made);
    made.change(
        none -> {
          disk.store.requireInodes();
          return disk.store.create(order.handle(), order.version());
        },
        refusal -> {
          if (refusal != null) {
            world.replicas.remove(order.handle(), made);
          } else if (created.add(order) && created.size() > CREATIONS_KEPT) {
            created.remove(created.iterator().next());
          }
          answer(order, made, refusal);
        });
  }

  private void takeVersion(ReplicaOrder order, Replica replica) {
    long version = order.version();
    if (replica.version > version) {
      refuse(order, replica.tail(), Refusal.STALE, "the replica has version " + replica.version);
      return;
    }
    if (replica.version < version) {
      // From this moment on mutations of the old version are refused.
      replica.version = version;
      replica.endVersion("the chunk has a new version");
    }
    replica.change(
        stored -> {
          if (stored.version() < version) {
            stored.takeVersion(version);
          }
          return stored;
        },
        refusal -> {
          if (refusal != null && replica.stored() != null) {
            replica.version = replica.stored().version();
          }
          answer(order, replica, refusal);
        });
  }

  private void cut(CutReplica order, Replica replica) {
    replica.change(
        stored -> {
          if (stored.length() != order.length() || stored.isTorn()) {
            // Late, and the version has had mutations: what they wrote must stay.
            requireUnchanged(stored);
            if (stored.length() < order.length()) {
              throw new RefusedException("the replica is shorter than that");
            }
            stored.cut(order.length());
          }
          return stored;
        },
        refusal -> answer(order, replica, refusal));
  }

  private void verify(ReplicaOrder order, Replica replica) {
    replica.change(
        stored -> {
          stored.verifyAll();
          return stored;
        },
        refusal -> answer(order, replica, refusal));
  }

  private static void requireUnchanged(StoredReplica stored) throws RefusedException {
    if (stored.grownInVersion()) {
      throw new RefusedException("the replica has grown in this version");
    }
  }

  private void grant(GrantLease order, Replica replica) {
    boolean granted = replica.primary != null;
    replica.change(
        stored -> {
          if (!granted) {
            requireUnchanged(stored);
            if (stored.length() != order.length()) {
              throw new RefusedException("the replica has another length");
            }
          }
          return stored;
        },
        refusal -> {
          if (refusal == null && replica.version == order.version() && replica.primary == null) {
            replica.primary = new Primary(world, replica, order);
            world.roles.granted(replica);
          }
          boolean over = replica.primary == null || replica.primary.isOver();
          answer(order, replica, refusal == null && over ? Refusal.STALE : refusal);
        });
  }

  private void revoke(ReplicaOrder order, Replica replica) {
    if (replica.primary == null) {
      answer(order, replica, null);
    } else {
      replica.primary.revoke(() -> answer(order, replica, null));
    }
  }

  /** Removes a replica that no file needs, unless it has gone on since the master said so. */
  void discard(ReplicaReport garbage) {
    Replica replica = world.replicas.get(garbage.handle());
    if (replica == null || replica.leaving) {
      return;
    }
    // The master does not know the version of a replica that it has only heard to be damaged.
    boolean damaged =
        garbage.version() == 0
            && replica.isDamaged()
            && replica.version == replica.stored().version();
    if (replica.version > garbage.version() && !damaged) {
      report(replica);
      return;
    }
    replica.endVersion("the chunk is deleted");
    replica.delete(
        refusal -> {
          if (refusal == null) {
            world.replicas.remove(garbage.handle(), replica);
          } else {
            replica.leaving = false;
          }
        });
  }

  /**
   * Tells the master of a version that it has missed, as when a registration crossed an answer. It
   * has forgotten the replica by now, and would never collect it.
   */
  private void report(Replica replica) {
    StoredReplica stored = replica.stored();
    if (stored != null && stored.version() == replica.version) {
      world.send(
          world.master,
          new ReplicaDone(
              world.self.node(),
              NO_ORDER,
              replica.handle,
              stored.version(),
              stored.length(),
              stored.isTorn(),
              null,
              ""));
    }
  }

  private void answer(ReplicaOrder order, Replica replica, Refusal refusal) {
    long length = replica.stored() == null ? 0 : replica.stored().length();
    if (refusal == null) {
      done(world, order, length, null, "");
    } else {
      refuse(order, length, refusal, "the replica cannot do that now");
    }
  }

  private void refuse(ReplicaOrder order, long length, Refusal why, String text) {
    done(world, order, length, why, text);
  }

  static void done(World world, ReplicaOrder order, long length, Refusal refusal, String text) {
    Replica replica = world.replicas.get(order.handle());
    boolean torn = replica != null && replica.isTorn();
    world.send(
        order.replyTo(),
        new ReplicaDone(
            world.self.node(),
            order.id(),
            order.handle(),
            order.version(),
            length,
            torn,
            refusal,
            text));
  }
}
