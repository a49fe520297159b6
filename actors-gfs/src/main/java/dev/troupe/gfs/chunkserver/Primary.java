package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsMessage.Applied;
import dev.troupe.gfs.GfsMessage.Apply;
import dev.troupe.gfs.GfsMessage.GrantLease;
import dev.troupe.gfs.GfsMessage.Push;
import dev.troupe.gfs.GfsMessage.ReplicaLost;
import dev.troupe.gfs.GfsMessage.Write;
import dev.troupe.gfs.GfsMessage.Written;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.Piece;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The holder of a chunk's lease (§3.1): puts the mutations of one version in order, writes them,
 * and has the secondaries write them at the same time. A mutation counts when all have it.
 */
final class Primary {

  /** Mutations under way at once. They share their syncs, so many small ones are quick. */
  static final int MAX_UNDER_WAY = 1_024;

  /** How many of them are repeated at once to a secondary that does not answer. */
  private static final int REPEATED = 32;

  /** A write that has overtaken its data. */
  private record Early(Write write, long sinceNanos) {}

  final long version;

  private final World world;
  private final Replica replica;
  private final long chunkSize;
  private final long leaseNanos;
  private final List<PrimaryFollower> secondaries = new ArrayList<>();
  private final TreeMap<Long, PrimaryMutation> underWay = new TreeMap<>();
  private final Map<DataId, PrimaryMutation> byData = new HashMap<>();
  private final List<Runnable> whenIdle = new ArrayList<>();
  private final List<Early> early = new ArrayList<>();
  private long leaseEnd;
  private long lastWrite;
  private long lastTick;
  private long serial;

  /** Up to this one all mutations are on the own disk. */
  private long ownSerial;

  /** Up to where all replicas have the chunk. */
  private long settled;

  /** Whether the version is over: it can finish nothing any more. */
  private boolean over;

  private boolean revoked;

  Primary(World world, Replica replica, GrantLease grant) {
    this.world = world;
    this.replica = replica;
    this.version = grant.version();
    this.chunkSize = grant.chunkSize();
    this.leaseNanos = Duration.ofMillis(grant.leaseMillis()).toNanos();
    this.settled = grant.length();
    this.leaseEnd = world.now() + leaseNanos;
    this.lastWrite = world.now();
    this.lastTick = world.now();
    for (Address server : grant.replicas()) {
      if (!server.node().equals(world.self.node())) {
        secondaries.add(new PrimaryFollower(server));
      }
    }
  }

  /** Whether it may still order mutations; this process may have stood still at any time. */
  boolean mayOrder() {
    return !over && !revoked && !world.draining && leaseEnd - world.now() > 0;
  }

  /** Whether clients have written of late, so that the lease is to be extended. */
  boolean isNeeded() {
    return mayOrder() && world.now() - lastWrite < leaseNanos;
  }

  boolean isIdle() {
    return underWay.isEmpty() && early.isEmpty();
  }

  boolean isOver() {
    return over;
  }

  /** The master extends the lease, counted from a moment before it was asked for that. */
  void extend(long askedAt) {
    if (!revoked && askedAt + leaseNanos - leaseEnd > 0) {
      leaseEnd = askedAt + leaseNanos;
    }
  }

  /** Orders nothing any more, and says when nothing is under way. */
  void revoke(Runnable then) {
    revoked = true;
    whenIdle(then);
  }

  void whenIdle(Runnable then) {
    whenIdle.add(then);
    settle();
  }

  // ---- Clients ----

  void write(Write write) {
    if (write.early() && lacksData(write) && early.size() < MAX_UNDER_WAY) {
      early.add(new Early(write, world.now()));
      world.lackData.add(replica.handle);
      world.roles.appending(replica);
    } else {
      take(write);
    }
  }

  private boolean lacksData(Write write) {
    return mayOrder()
        && world.buffer.get(write.data()) == null
        && !byData.containsKey(write.data())
        && world.mutated.get(new World.Mutated(replica.handle, write.data())) == null;
  }

  /**
   * Takes the early writes whose data have come, and those that have waited long enough. The first
   * data of a client also wait for their connection.
   */
  void takeEarly() {
    List<Early> all = List.copyOf(early);
    early.clear();
    for (Early one : all) {
      if (lacksData(one.write)
          && world.now() - one.sinceNanos < world.settings.secondaryTimeout().toNanos()) {
        early.add(one);
        world.lackData.add(replica.handle);
      } else {
        take(one.write);
      }
    }
  }

  private void take(Write write) {
    lastWrite = world.now();
    PrimaryMutation known = byData.get(write.data());
    if (known != null) {
      known.askers.put(write.replyTo(), write.id());
      return;
    }
    Long offset = world.mutated.get(new World.Mutated(replica.handle, write.data()));
    if (offset != null) {
      world.send(write.replyTo(), new Written(write.id(), offset));
      return;
    }
    Piece piece = world.buffer.get(write.data());
    if (!mayOrder()) {
      refuse(write, Refusal.STALE, "the lease is over");
    } else if (piece == null) {
      refuse(write, Refusal.NO_DATA, "the data is not here");
    } else if (!piece.isIntact()) {
      // Looked at once, here: each replica would have bytes that nobody can read.
      world.buffer.take(write.data(), true);
      refuse(write, Refusal.NO_DATA, "the data does not fit its checksums");
    } else if (underWay.size() >= MAX_UNDER_WAY) {
      refuse(write, Refusal.BUSY, "too much is being written to this chunk");
    } else {
      judge(write, piece);
    }
  }

  private void judge(Write write, Piece piece) {
    long tail = replica.tail();
    switch (PrimaryRules.judge(write.offset(), piece.count(), tail, settled, chunkSize)) {
      case APPEND -> append(write, piece);
      case PAD -> pad(write, chunkSize - tail);
      case FULL -> refuse(write, Refusal.CHUNK_FULL, "the chunk is full");
      case COMPARE -> compare(write, piece);
      case LATER -> refuse(write, Refusal.BUSY, "the bytes before it are not written yet");
      case ELSEWHERE ->
          refuse(write, Refusal.STALE, String.format(Locale.ROOT, "the chunk ends at %,d", tail));
      case BAD ->
          refuse(
              write,
              Refusal.BAD_REQUEST,
              String.format(
                  Locale.ROOT,
                  "%,d bytes do not go into a chunk of %,d there",
                  piece.count(),
                  chunkSize));
    }
  }

  private void append(Write write, Piece piece) {
    if (!replica.takeSpace(piece.count())) {
      refuse(write, Refusal.NO_ROOM, World.FULL);
      return;
    }
    world.buffer.take(write.data(), false);
    world.counters.writes++;
    world.counters.writtenBytes += piece.count();
    order(write, write.data(), piece, 0, List.of(piece));
  }

  private void pad(Write write, long zeros) {
    if (replica.takeSpace(zeros)) {
      order(write, null, null, zeros, PrimaryRules.zeros(zeros));
    } else {
      refuse(write, Refusal.NO_ROOM, World.FULL);
    }
  }

  private void order(Write write, DataId data, Piece piece, long zeros, List<Piece> pieces) {
    long next = ++serial;
    PrimaryMutation mutation = new PrimaryMutation(next, replica.tail(), data, piece, zeros);
    mutation.askers.put(write.replyTo(), write.id());
    underWay.put(next, mutation);
    if (data != null) {
      byData.put(data, mutation);
    }
    for (PrimaryFollower secondary : secondaries) {
      if (secondary.applied == next - 1) {
        secondary.owesSince = world.now();
      }
      send(secondary, mutation);
    }
    replica.append(pieces, refusal -> written(next, refusal));
  }

  private void compare(Write write, Piece piece) {
    var stored = replica.stored();
    replica.disk.run(
        () -> stored.holds(write.offset(), piece.bytes()),
        (same, failure) -> {
          if (failure != null) {
            refuse(write, World.refusal(failure), "the replica cannot be read");
          } else if (same) {
            world.buffer.take(write.data(), true);
            world.send(write.replyTo(), new Written(write.id(), write.offset()));
          } else {
            refuse(write, Refusal.BAD_REQUEST, "other bytes stand there");
          }
        });
  }

  private void refuse(Write write, Refusal why, String text) {
    world.refuse(write.replyTo(), write.id(), why, text);
  }

  // ---- Replicas ----

  private void send(PrimaryFollower secondary, PrimaryMutation mutation) {
    secondary.sentAt = world.now();
    world.send(
        secondary.address,
        new Apply(
            world.self,
            replica.handle,
            version,
            mutation.serial,
            mutation.offset,
            mutation.data,
            mutation.zeros,
            world.incarnation));
  }

  private void written(long upTo, Refusal refusal) {
    if (refusal == null) {
      ownSerial = upTo;
    } else {
      lose(world.self);
    }
  }

  void applied(Applied answer) {
    for (PrimaryFollower secondary : secondaries) {
      if (secondary.address.node().equals(answer.server())
          && answer.incarnation() == world.incarnation) {
        applied(secondary, answer);
        return;
      }
    }
  }

  private void applied(PrimaryFollower secondary, Applied answer) {
    if (answer.refusal() == null) {
      if (answer.serial() > secondary.applied) {
        secondary.applied = answer.serial();
        secondary.owesSince = world.now();
        settle();
      }
    } else if (answer.serial() > secondary.applied) {
      PrimaryMutation mutation = underWay.get(answer.serial());
      if (answer.refusal() != Refusal.NO_DATA) {
        lose(secondary.address);
      } else if (mutation != null && mutation.piece != null) {
        byte[] bytes = mutation.piece.bytes();
        world.send(
            secondary.address,
            new Push(null, mutation.data, bytes, mutation.piece.sums(), List.of()));
        // The secondary keeps the order. Another one would overtake the data, and ask for it again.
        secondary.sentAt = world.now();
      }
    }
  }

  /** Answers for what is on all replicas. */
  void settle() {
    long all = ownSerial;
    for (PrimaryFollower secondary : secondaries) {
      all = Math.min(all, secondary.applied);
    }
    while (!over && !underWay.isEmpty() && underWay.firstKey() <= all) {
      PrimaryMutation done = underWay.pollFirstEntry().getValue();
      if (done.piece == null) {
        settled = done.offset + done.zeros;
        answer(done, Refusal.CHUNK_FULL, "the chunk is full");
      } else {
        settled = done.offset + done.piece.count();
        forget(done);
        world.mutated.put(new World.Mutated(replica.handle, done.data), done.offset);
        done.askers.forEach((client, id) -> world.send(client, new Written(id, done.offset)));
      }
    }
    if (underWay.isEmpty()) {
      List<Runnable> waiting = List.copyOf(whenIdle);
      whenIdle.clear();
      waiting.forEach(Runnable::run);
    }
  }

  private void answer(PrimaryMutation mutation, Refusal why, String text) {
    mutation.askers.forEach((client, id) -> world.refuse(client, id, why, text));
  }

  private void forget(PrimaryMutation mutation) {
    byData.remove(mutation.data);
    world.budget.give(mutation.piece.count());
  }

  /** Without one of its replicas the version can acknowledge nothing: the master makes another. */
  private void lose(Address server) {
    if (!over && world.master != null) {
      world.send(world.master, new ReplicaLost(world.self, replica.handle, version, server.node()));
    }
    end("a replica cannot follow");
  }

  /** The version is over; clients ask the master for the next one. */
  void end(String why) {
    over = true;
    takeEarly();
    for (PrimaryMutation mutation : underWay.values()) {
      answer(mutation, Refusal.STALE, why);
      if (mutation.piece != null) {
        forget(mutation);
      }
    }
    underWay.clear();
    settle();
  }

  /** Repeats what was not answered, and gives up who does not answer at all. */
  void tick() {
    takeEarly();
    long now = world.now();
    // Whoever has slept cannot tell how long others were silent.
    boolean slept = now - lastTick > world.settings.secondaryTimeout().toNanos() / 2;
    lastTick = now;
    long repeatNanos = world.settings.repeatAfter().toNanos();
    for (PrimaryFollower secondary : secondaries) {
      if (over || secondary.applied >= serial) {
        continue;
      }
      if (slept) {
        secondary.owesSince = now;
      }
      if (now - secondary.owesSince > world.settings.secondaryTimeout().toNanos()) {
        lose(secondary.address);
      } else if (now - secondary.sentAt > repeatNanos && now - secondary.owesSince > repeatNanos) {
        underWay.tailMap(secondary.applied, false).values().stream()
            .limit(REPEATED)
            .forEach(mutation -> send(secondary, mutation));
      }
    }
  }
}
