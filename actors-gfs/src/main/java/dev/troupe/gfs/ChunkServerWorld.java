package dev.troupe.gfs;

import dev.troupe.gfs.disk.ChunkStore;
import dev.troupe.gfs.disk.DamagedException;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** What the parts of one chunkserver have in common. Used by its actor alone. */
final class ChunkServerWorld {

  /** Runs what blocks elsewhere, and goes on in the actor. */
  interface Disk {
    /**
     * Does this on a thread that may block.
     *
     * @param then gets the result, or null and the failure
     */
    <T> void run(Callable<T> work, BiConsumer<T, Throwable> then);
  }

  /** Names a mutation that is on all replicas. */
  record Mutated(long handle, DataId data) {}

  /** Why nothing can be written. */
  static final String FULL =
      "the disk has no more left than troupe.gfs.chunkserver.kept-free keeps free";

  /** How many mutations are remembered, for clients that repeat themselves; some seconds' worth. */
  private static final int MOST_MUTATED = 16_384;

  final ChunkServerSettings settings;
  final Network network;
  final NodeClock clock;
  final Address self;

  /** Drawn at each start, so that nobody mistakes this start for an earlier one. */
  final long life;

  final ChunkStore store;
  final Disk disk;
  final Budget budget;
  final DataBuffer buffer;
  final ChunkServerCounters counters = new ChunkServerCounters();

  /** By handle. */
  final TreeMap<Long, Replica> replicas = new TreeMap<>();

  /** Chunks that wait for data that a primary wants to have written, by handle. */
  final TreeSet<Long> lackData = new TreeSet<>();

  /** At which offset, for mutations that are on all replicas. */
  final Map<Mutated, Long> mutated =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Mutated, Long> eldest) {
          return size() > MOST_MUTATED;
        }
      };

  /** Null until somebody tells. */
  Address master;

  /** Whether all replicas on disk are known. */
  boolean opened;

  /** Whether the folder as a whole could not be read when that was last tried. */
  boolean folderUnreadable;

  /** Whether it has replicas whose versions its registration did not tell. */
  boolean mustRegister;

  /** Whether it is about to go. */
  boolean draining;

  /** Kept here, as a draining chunkserver may have to register again meanwhile. */
  final List<ActorRef<Done>> awaitingDrain = new ArrayList<>();

  private boolean answeredOnce;
  private long servesUntil;
  private long free;

  ChunkServerWorld(
      ChunkServerSettings settings,
      Network network,
      NodeClock clock,
      Address self,
      long life,
      ChunkStore store,
      Disk disk) {
    this.settings = settings;
    this.network = network;
    this.clock = clock;
    this.self = self;
    this.life = life;
    this.store = store;
    this.disk = disk;
    this.budget = new Budget(settings.memory());
    this.buffer = new DataBuffer(budget, settings.dataKept().toNanos());
  }

  long now() {
    return clock.monotonicNanos();
  }

  void send(Address to, KryoMessage message) {
    network.send(to, message);
  }

  void refuse(Address client, long id, Refusal why, String text) {
    send(client, new GfsMessage.Refused(id, why, self.node() + ": " + text));
  }

  /** The master has answered: reads may go on until then. */
  void mayServeUntil(long nanos) {
    if (!answeredOnce || nanos - servesUntil > 0) {
      answeredOnce = true;
      servesUntil = nanos;
    }
  }

  /**
   * Whether the master counts on the replicas here, so that they have all that was acknowledged. To
   * be asked after the bytes were read: this process may have stood still at any time.
   */
  boolean mayServe() {
    return answeredOnce && servesUntil - now() > 0;
  }

  /** What new bytes may take. */
  long free() {
    return free;
  }

  /** What the disk says; the kept part is taken off. */
  void freeOnDisk(long bytes) {
    free = Math.max(0, bytes - settings.keptFree());
  }

  /** Takes room on the disk for bytes that are to be appended; false if there is none. */
  boolean takeRoom(long bytes) {
    if (bytes > free) {
      return false;
    }
    free -= bytes;
    return true;
  }

  /** Why no new replica comes here. */
  String whyNoRoom() {
    return draining ? "the node is about to go" : FULL;
  }

  /** Why something failed, for those who asked for it; null if it did not. */
  static Refusal refusal(Throwable failure) {
    if (failure == null) {
      return null;
    }
    if (failure instanceof DamagedException) {
      return Refusal.DAMAGED;
    }
    String text = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    return text.contains("no space left") ? Refusal.NO_ROOM : Refusal.FAILED;
  }
}
