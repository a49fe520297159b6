package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Bytes;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.ReplicaFile;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.net.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads replicas on the client's machine from their files. Their chunkserver is asked once for each
 * chunk: it checks the version, and gives the checksums. Those stay right, because only bytes that
 * never change are read this way: those of published files and of full chunks of records.
 */
final class LocalReads {

  /** For fewer bytes, the checksums of a whole chunk are not worth fetching. */
  private static final int MIN = 4 * GfsLimits.BLOCK;

  /** With chunks of 64 MiB, their checksums take 1 MiB. */
  private static final int MAX_KNOWN = 256;

  /** After a file could not be read, its chunkserver is asked for the bytes for so long. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  private static final String DISPATCHER = "troupe.gfs.client.file-dispatcher";
  private static final Logger LOG = LoggerFactory.getLogger(LocalReads.class);

  private record Key(String node, long handle, long version) {}

  private final GfsClientWorld world;
  private final ActorContext<GfsClient.Command> context;
  private final Map<String, Long> pausedUntil = new HashMap<>();
  private final Map<Key, LocalReplica> known =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, LocalReplica> eldest) {
          return size() > MAX_KNOWN;
        }
      };

  private final AtomicInteger underWay = new AtomicInteger();

  /** A disk that hangs may hold all threads, so no file is read until they are free again. */
  private boolean hanging;

  /** Null until it is needed. */
  private Executor blocking;

  LocalReads(GfsClientWorld world, ActorContext<GfsClient.Command> context) {
    this.world = world;
    this.context = context;
  }

  /** Whether to read this piece from the file of that chunkserver. */
  boolean suits(Address server, ReadPieces.Piece piece) {
    long wanted = piece.scan() == null ? piece.most() : piece.scan().wanted();
    hanging &= underWay.get() > 0;
    if (hanging || !world.settings().localReads() || !piece.whole() || wanted < MIN) {
      return false;
    }
    Long until = pausedUntil.get(server.node());
    return (until == null || world.clock().monotonicNanos() - until >= 0)
        && world.network().isOnThisMachine(server);
  }

  /** Null if the chunkserver must be asked first. */
  LocalReplica known(Address server, ChunkPlace place, ReadPieces.Piece piece) {
    LocalReplica replica = known.get(new Key(server.node(), place.handle(), place.version()));
    return replica != null && piece.offset() + piece.most() <= replica.length() ? replica : null;
  }

  /** Remembers a chunkserver's answer. */
  LocalReplica learn(Address server, ChunkPlace place, ReplicaFile file) {
    var replica = new LocalReplica(file.folder(), place.handle(), file.length(), file.sums());
    known.put(new Key(server.node(), place.handle(), place.version()), replica);
    return replica;
  }

  /** Reads on another thread, which answers the call with the bytes or a refusal. */
  void read(long id, LocalReplica replica, ReadPieces.Piece piece) {
    if (blocking == null) {
      blocking =
          context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(DISPATCHER));
    }
    ActorRef<GfsClient.Command> self = context.getSelf();
    underWay.incrementAndGet();
    blocking.execute(
        () -> {
          self.tell(new GfsClient.Heard(answer(id, replica, piece)));
          underWay.decrementAndGet();
        });
  }

  private Answer answer(long id, LocalReplica replica, ReadPieces.Piece piece) {
    try {
      if (piece.scan() != null && piece.scan().isNext) {
        piece.scan().showFrom(replica, world.clock());
        return new Bytes(id, new byte[0], replica.length(), false);
      }
      byte[] bytes = replica.read(piece.offset(), PieceArrays.take(piece.most()));
      return new Bytes(id, bytes, replica.length(), false);
    } catch (IOException | RuntimeException failed) {
      LOG.debug("A replica is read through its chunkserver instead of its file", failed);
      return new Refused(id, Refusal.FAILED, failed.toString());
    }
  }

  /** A file of this chunkserver has given no bytes in time. */
  void timedOut(Address server) {
    hanging = true;
    pause(server);
  }

  /** A file of this chunkserver could not be read. */
  void pause(Address server) {
    pausedUntil.put(server.node(), world.clock().monotonicNanos() + PAUSE.toNanos());
    known.keySet().removeIf(key -> key.node().equals(server.node()));
  }
}
