package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage.Committed;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.MeasureReplica;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.chunks.Versions;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.net.Address;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Tells readers the <b>committed</b> length of a chunk that may still grow: that of the shortest
 * replica of its version. The primary has acknowledged nothing beyond it, and no {@code NewVersion}
 * cuts below it. So, unlike in §2.7.1, nobody reads an append that vanishes later.
 *
 * <p>Every holder must answer, because one that is silent may be the shortest. Else the chunk gets
 * a new version first, as for a writer. The reader repeats its request, and each time counts anew.
 */
final class CommittedLengths {

  private static final class Measurement {
    final Locate ask;
    final ChunkEntry chunk;
    final long sinceNanos;
    final Set<String> open;
    long shortest = Long.MAX_VALUE;

    Measurement(Locate ask, ChunkEntry chunk, List<String> holders, long sinceNanos) {
      this.ask = ask;
      this.chunk = chunk;
      this.sinceNanos = sinceNanos;
      this.open = new TreeSet<>(holders);
    }
  }

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final Versions chunks;
  private final Address self;

  /** By the number that their orders share. */
  private final TreeMap<Long, Measurement> measurements = new TreeMap<>();

  private long lastOrder;

  CommittedLengths(
      GfsSettings settings,
      Servers servers,
      Locations locations,
      Versions chunks,
      Address self,
      RandomGenerator random) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.chunks = chunks;
    this.self = self;
    // An answer to the former master would tell an old length.
    this.lastOrder = random.nextLong() >>> 2;
  }

  /** Returns false if the reader is only to be told the chunk's place. */
  boolean ask(Turn turn, Locate ask) {
    FileEntry file = turn.state().names().file(ask.fileId());
    int index = ask.firstChunk();
    if (file == null || index < 0 || index >= file.chunks().size()) {
      return false;
    }
    ChunkEntry chunk = turn.state().chunk(file.chunks().get(index));
    long sealed = file.minLength(index);
    if (sealed > 0 || chunk.isNew()) {
      turn.send(ask.replyTo(), new Committed(ask.id(), sealed));
    } else if (locations.isLost(turn, chunk)) {
      return false;
    } else {
      measure(turn, ask, chunk);
    }
    return true;
  }

  private void measure(Turn turn, Locate ask, ChunkEntry chunk) {
    List<String> holders = turn.state().holders().of(chunk);
    List<String> heard =
        holders.stream().filter(node -> servers.isHeard(node, turn.nanos())).toList();
    if (heard.isEmpty() || heard.size() < holders.size() || chunk.raised() != chunk.settled()) {
      awaitVersion(turn, ask, chunk);
    } else if (measurements.size() >= settings.master().queuedRequests()) {
      turn.send(ask.replyTo(), new Refused(ask.id(), Refusal.BUSY, "too many readers wait"));
    } else {
      MeasureReplica order = new MeasureReplica(self, ++lastOrder, chunk.handle(), chunk.settled());
      measurements.put(order.id(), new Measurement(ask, chunk, heard, turn.nanos()));
      heard.forEach(node -> turn.send(servers.get(node).address, order));
    }
  }

  /** Only a version for a lease leaves behind who cannot take it. */
  private void awaitVersion(Turn turn, Locate ask, ChunkEntry chunk) {
    FileEntry file = turn.state().names().file(chunk.fileId());
    if (chunks.moving(chunk.handle()) == null
        && chunks.hasSpace()
        && locations.mayBegin(turn, chunk, file)) {
      chunks.begin(turn, chunk, List.of(), true);
    }
    String text =
        "%s have not agreed on the length of chunk %s"
            .formatted(String.join(", ", turn.state().holders().of(chunk)), ask.firstChunk());
    turn.send(ask.replyTo(), new Refused(ask.id(), Refusal.NOT_YET, text));
  }

  /** Returns whether this was the answer to a measurement. */
  boolean done(Turn turn, ReplicaDone done) {
    Measurement one = measurements.get(done.id());
    if (one == null || one.chunk.handle() != done.handle()) {
      return false;
    }
    if (done.refusal() != null || done.torn()) {
      measurements.remove(done.id());
      ChunkEntry now = turn.state().chunk(done.handle());
      if (now != null && now.raised() == one.chunk.raised()) {
        awaitVersion(turn, one.ask, now);
      }
    } else if (one.open.remove(done.server())) {
      one.shortest = Math.min(one.shortest, done.length());
      if (one.open.isEmpty()) {
        measurements.remove(done.id());
        turn.send(one.ask.replyTo(), new Committed(one.ask.id(), one.shortest));
      }
    }
    return true;
  }

  /** Forgets those with a lost answer. */
  void tick(Turn turn) {
    long limit = settings.master().orderTimeout().toNanos();
    measurements.values().removeIf(one -> turn.nanos() - one.sinceNanos > limit);
  }
}
