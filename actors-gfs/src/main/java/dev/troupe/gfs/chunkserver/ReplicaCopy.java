package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage.Bytes;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.Read;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.Checksums;
import dev.troupe.gfs.disk.Piece;
import dev.troupe.gfs.disk.StoredReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/**
 * One replica that is copied from another chunkserver (§4.3): a few pieces are under way at a time,
 * no faster than the master allows. It becomes a replica when all of it is durable.
 */
final class ReplicaCopy {

  /** Pieces under way: enough to keep link and disk busy at the same time. */
  private static final int WINDOW = 4;

  /** A request without an answer is repeated after so long. */
  private static final long REPEAT = Duration.ofSeconds(2).toNanos();

  /** A copy that has not come forward for so long is given up; the master asks for another. */
  private static final long TIMEOUT = Duration.ofSeconds(20).toNanos();

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** A request, and its answer once that has come. */
  private static final class Part {
    final long offset;
    final int count;
    long request;
    long sentAt;
    byte[] bytes;

    Part(long offset, int count) {
      this.offset = offset;
      this.count = count;
    }
  }

  private final World world;
  private final ReplicaCopies copies;
  private final ChunkDisk disk;
  private final long begunAt;
  private final TreeMap<Long, Part> parts = new TreeMap<>();
  private CopyReplica order;
  private StoredReplica target;
  private long asked;
  private long written;
  private long forwardAt;
  private boolean working;
  private boolean ended;

  /** What is to be done when the copy that was given up is off the disk. */
  private Runnable afterwards = () -> {};

  ReplicaCopy(World world, ReplicaCopies copies, ChunkDisk disk, CopyReplica order) {
    this.world = world;
    this.copies = copies;
    this.disk = disk;
    this.order = order;
    this.begunAt = world.now();
    this.forwardAt = begunAt;
  }

  long handle() {
    return order.handle();
  }

  long version() {
    return order.version();
  }

  /** The master asks again, perhaps under another number: the last one is answered. */
  void repeated(CopyReplica again) {
    order = again;
  }

  void begin() {
    working = true;
    boolean replaces = world.replicas.containsKey(handle());
    disk.run(
        () -> {
          if (!replaces) {
            disk.store.requireInodes();
          }
          return disk.store.beginCopy(handle());
        },
        (made, failure) -> {
          target = made;
          worked(failure);
        });
  }

  private void worked(Throwable failure) {
    working = false;
    if (ended) {
      remove();
    } else if (failure != null) {
      giveUp(own(World.refusal(failure)), "the disk does not take the copy", () -> {});
    } else {
      goOn();
    }
  }

  /** The master takes DAMAGED for a word about the source, so this disk must not cause it. */
  private static Refusal own(Refusal refusal) {
    return refusal == Refusal.DAMAGED ? Refusal.FAILED : refusal;
  }

  private void goOn() {
    forwardAt = world.now();
    if (written == order.length()) {
      finish();
      return;
    }
    ask();
    Part first = parts.isEmpty() ? null : parts.firstEntry().getValue();
    if (!working && first != null && first.bytes != null) {
      parts.remove(first.offset);
      write(first);
    }
  }

  private void ask() {
    while (parts.size() < WINDOW && asked < order.length() && mayAsk()) {
      int count = (int) Math.min(GfsLimits.PIECE, order.length() - asked);
      if (!world.budget.take(count)) {
        return;
      }
      Part part = new Part(asked, count);
      parts.put(asked, part);
      asked += count;
      send(part);
    }
  }

  private boolean mayAsk() {
    double seconds = (double) (world.now() - begunAt) / SECOND;
    return order.bytesPerSecond() == 0 || asked <= seconds * order.bytesPerSecond();
  }

  private void send(Part part) {
    part.request = copies.nextRequest();
    part.sentAt = world.now();
    world.send(
        order.from(),
        new Read(
            world.self,
            part.request,
            order.fromHandle(),
            order.fromVersion(),
            part.offset,
            part.count));
  }

  private Part of(long request) {
    for (Part part : parts.values()) {
      if (part.request == request && part.bytes == null) {
        return part;
      }
    }
    return null;
  }

  void bytes(Bytes answer) {
    Part part = of(answer.id());
    if (part == null) {
      return;
    }
    if (answer.bytes().length != part.count) {
      giveUp(Refusal.FAILED, "the other replica is shorter", () -> {});
      return;
    }
    part.bytes = answer.bytes();
    goOn();
  }

  void refused(Refused answer) {
    boolean again = answer.why() == Refusal.BUSY || answer.why() == Refusal.NOT_YET;
    // Those that are to be asked again are, by the clock.
    if (of(answer.id()) != null && !again) {
      giveUp(answer.why(), answer.text(), () -> {});
    }
  }

  private void write(Part part) {
    working = true;
    Piece piece = Piece.of(part.bytes, Checksums.ofBlocks(part.bytes, part.count));
    boolean space = disk.takeSpace(part.count);
    disk.run(
        () -> {
          target.append(List.of(piece));
          return null;
        },
        (nothing, failure) -> {
          world.budget.give(part.count);
          written += part.count;
          worked(failure);
        });
    if (!space) {
      giveUp(Refusal.NO_ROOM, World.FULL, () -> {});
    }
  }

  private void finish() {
    Replica known = world.replicas.get(handle());
    if (known != null && !known.isIdle() && (known.leaving || known.stored() == null)) {
      // A deletion, or a creation that fails, drops this object, and the copy would go with it.
      working = true;
      known.change(stored -> stored, ignored -> worked(null));
      return;
    }
    if (known != null && known.version > version()) {
      giveUp(Refusal.STALE, "the replica has gone on to version " + known.version, () -> {});
      return;
    }
    boolean taken = disk.duplicates.containsKey(handle());
    if ((known != null && known.disk != disk) || taken || !disk.isServing()) {
      giveUp(Refusal.FAILED, "the node's disks have changed during the copy", () -> {});
      return;
    }
    ended = true;
    Replica replica =
        world.replicas.computeIfAbsent(handle(), h -> new Replica(world, disk, h, version()));
    replica.endVersion("a copy takes the place of the replica");
    replica.version = version();
    replica.change(
        this::adopt,
        refusal -> {
          copies.ended(this);
          if (refusal == null) {
            copies.made(this);
          }
          if (replica.stored() == null) {
            world.replicas.remove(handle(), replica);
          } else if (refusal != null && replica.version == version()) {
            replica.version = replica.stored().version();
          }
          ReplicaOrders.done(world, order, order.length(), own(refusal), "");
        });
  }

  private StoredReplica adopt(StoredReplica older) throws IOException {
    if (older == null) {
      return disk.store.adoptAsFirst(target, version());
    }
    if (older.version() > version()) {
      disk.store.delete(target);
      throw new IOException("a log that can be read again tells of a higher version");
    }
    return disk.store.adopt(target, version());
  }

  /**
   * Ends the copy without a replica.
   *
   * @param then what to do when nothing is left of it on disk
   */
  void giveUp(Refusal why, String text, Runnable then) {
    if (ended) {
      return;
    }
    ended = true;
    afterwards = then;
    parts.values().forEach(part -> world.budget.give(part.count));
    parts.clear();
    ReplicaOrders.done(world, order, 0, why, text);
    if (!working) {
      remove();
    }
  }

  private void remove() {
    disk.run(
        () -> {
          if (target != null) {
            disk.store.delete(target);
          }
          return null;
        },
        (nothing, failure) -> {
          copies.ended(this);
          afterwards.run();
        });
  }

  void tick() {
    if (ended) {
      return;
    }
    long now = world.now();
    if (now - forwardAt > TIMEOUT) {
      giveUp(Refusal.FAILED, "the other chunkserver does not answer", () -> {});
      return;
    }
    for (Part part : parts.values()) {
      if (part.bytes == null && now - part.sentAt > REPEAT) {
        send(part);
      }
    }
    ask();
  }
}
