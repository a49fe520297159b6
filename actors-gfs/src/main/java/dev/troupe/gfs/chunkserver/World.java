package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.gfs.disk.DamagedException;
import dev.troupe.gfs.protocol.DataId;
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
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The settings, network, disks and replicas that the parts of one chunkserver share. Used by its
 * actor alone.
 */
final class World {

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
      "the disk has no room for GFS; see troupe.disk.kept-free and troupe.disk.max-bytes";

  /** How many mutations are remembered, for clients that repeat themselves; some seconds' worth. */
  private static final int MAX_MUTATED = 16_384;

  final ChunkServerSettings settings;
  final Network network;
  final NodeClock clock;
  final Address self;

  /** Drawn at each start, and when a disk is given up, so that the master forgets what it knew. */
  long incarnation;

  final ChunkDisks disks;
  final ReplicaRoles roles = new ReplicaRoles(this);
  final Disk disk;
  final Budget budget;
  final DataBuffer buffer;
  final Counters counters = new Counters();

  /** By handle. */
  final TreeMap<Long, Replica> replicas = new TreeMap<>();

  /** Chunks that wait for data that a client or a primary wants to have written, by handle. */
  final TreeSet<Long> lackData = new TreeSet<>();

  /** At which offset, for mutations that are on all replicas. */
  final Map<Mutated, Long> mutated =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Mutated, Long> eldest) {
          return size() > MAX_MUTATED;
        }
      };

  /** Null until somebody tells. */
  Address master;

  /** Whether all replicas on disk are known. */
  boolean opened;

  /** Whether no folder could be read when that was last tried. */
  boolean folderUnreadable;

  /** Whether it has replicas whose versions its registration did not tell. */
  boolean mustRegister;

  /** Whether it is about to go. */
  boolean draining;

  /** Kept here, as a draining chunkserver may have to register again meanwhile. */
  final List<ActorRef<Done>> awaitingDrain = new ArrayList<>();

  private final RandomGenerator random;

  /** Handles of the replicas that were damaged when they were last looked at. */
  private final TreeSet<Long> damaged = new TreeSet<>();

  private boolean answeredOnce;
  private long servesUntil;

  World(
      ChunkServerSettings settings,
      Network network,
      NodeClock clock,
      Address self,
      RandomGenerator random,
      Map<String, ChunkFiles> folders,
      Disk disk) {
    this.settings = settings;
    this.network = network;
    this.clock = clock;
    this.self = self;
    this.random = random;
    this.incarnation = random.nextLong();
    this.disks = new ChunkDisks(this, folders);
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

  /** From now on it is another chunkserver to the master, as after a restart. */
  void beginNewIncarnation() {
    incarnation = random.nextLong();
    mustRegister = true;
  }

  /** What new bytes may take. */
  long free() {
    return disks.free();
  }

  /** Remembers a replica if it is damaged. */
  void watchDamage(Replica replica) {
    if (replica.isDamaged()) {
      damaged.add(replica.handle);
    }
  }

  /** The damaged replicas, in the order of their handles. */
  List<Replica> damaged() {
    disks.serving().forEach(one -> one.store.takeDamaged(damaged::add));
    damaged.removeIf(handle -> !replicas.containsKey(handle) || !replicas.get(handle).isDamaged());
    return damaged.stream().map(replicas::get).toList();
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
