package dev.troupe.raft.kv;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.kv.keyspace.KeyCounts;
import dev.troupe.raft.kv.keyspace.Store;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.annotation.InternalApi;

/**
 * How much this node's member of a group holds, for the node's front to see: it refuses commands
 * that need more, before they are proposed. So a limit is no part of what members agree on, and may
 * differ among nodes; what is on its way already still comes on top. Safe for use by any thread.
 */
public final class KvUsage {

  /** What a member holds and may hold, for the front of a node that has none. */
  @Growing
  public record Figures(
      long bytes, long peakBytes, long maxBytes, long expiring, long expired, long scripts)
      implements KryoMessage {}

  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong peakBytes = new AtomicLong();
  private final AtomicLong expiring = new AtomicLong();
  private final AtomicLong hits = new AtomicLong();
  private final AtomicLong misses = new AtomicLong();
  private final AtomicLong expired = new AtomicLong();
  private final AtomicLong scripts = new AtomicLong();
  private final AtomicLong refusals = new AtomicLong();
  private final List<KvUsage> parts = new CopyOnWriteArrayList<>();
  private volatile Figures mirrored;
  private volatile double largestShare = 1;
  private volatile Supplier<Optional<String>> noRoom = Optional::empty;
  private volatile Supplier<Optional<String>> loading = Optional::empty;

  /** Tells the front how far the store has come, while one of its groups loads. */
  @InternalApi
  public void followLoading(Supplier<Optional<String>> progress) {
    loading = progress;
  }

  @InternalApi
  public Optional<String> loading() {
    return loading.get();
  }

  /** Lets the members' disks limit the store, too. */
  @InternalApi
  public void limitGrowth(Supplier<Optional<String>> refusal) {
    noRoom = refusal;
  }

  /** The reason that the members' disks allow no growth, if any. */
  @InternalApi
  public Optional<String> lackOfRoom() {
    return noRoom.get();
  }

  /** Of this node's own members, with its limit. */
  public Figures figures(long maxBytes) {
    return new Figures(ownBytes(), ownPeakBytes(), maxBytes, expiring(), expired(), scripts());
  }

  /**
   * On a node that holds only some keys: shows the bytes and the limit of the fullest node from now
   * on.
   *
   * @param largestShare of all slots, the most that one node has
   */
  @InternalApi
  public void mirror(Figures fullest, double largestShare) {
    mirrored = fullest;
    this.largestShare = largestShare;
  }

  /**
   * What all nodes together can hold of keys that lie evenly in the slots, each key counted once.
   */
  @InternalApi
  public long capacity(long own) {
    return (long) (maxBytes(own) / largestShare);
  }

  /** On a node without a member: shows another node's figures from now on. */
  public void mirror(Figures told) {
    mirrored = told;
    expired.set(told.expired());
    scripts.set(told.scripts());
  }

  /** The limit of the node that holds the keys, given this node's own. */
  public long maxBytes(long own) {
    Figures told = mirrored;
    return told == null ? own : told.maxBytes();
  }

  /** For another machine of this node, whose keys count here, too. */
  public KvUsage newPart() {
    KvUsage part = new KvUsage();
    parts.add(part);
    return part;
  }

  private long ofParts(ToLongFunction<KvUsage> figure) {
    long sum = 0;
    for (int i = 0; i < parts.size(); i++) {
      sum += figure.applyAsLong(parts.get(i));
    }
    return sum;
  }

  /**
   * What keys, values and deadlines take, in bytes of memory: their own bytes, 96 for each key and
   * 64 for each deadline. As of the last command that this member has applied.
   */
  public long bytes() {
    Figures told = mirrored;
    return told == null ? ownBytes() : told.bytes();
  }

  private long ownBytes() {
    return bytes.get() + ofParts(KvUsage::bytes);
  }

  /** The most that {@link #bytes} has been; with parts, the sum of their peaks. */
  public long peakBytes() {
    Figures told = mirrored;
    return told == null ? ownPeakBytes() : told.peakBytes();
  }

  private long ownPeakBytes() {
    return peakBytes.get() + ofParts(KvUsage::peakBytes);
  }

  /** How many keys of this node's members have a deadline, as of the same command. */
  public long expiring() {
    return expiring.get() + ofParts(KvUsage::expiring);
  }

  /** Keys that reads have found at this member. */
  public long hits() {
    return hits.get() + ofParts(KvUsage::hits);
  }

  /** Keys that reads have not found at this member. */
  public long misses() {
    return misses.get() + ofParts(KvUsage::misses);
  }

  /** Keys that this member has removed for their deadline. */
  public long expired() {
    return expired.get() + ofParts(KvUsage::expired);
  }

  /** How many commands this node's port has refused for a limit. */
  @InternalApi
  public AtomicLong refusals() {
    return refusals;
  }

  /** Scripts in the cache. */
  public long scripts() {
    return scripts.get();
  }

  /** One thread writes, so no atomic addition is needed. */
  void take(KeyCounts counts) {
    hits.setRelease(hits.getPlain() + counts.hits);
    misses.setRelease(misses.getPlain() + counts.misses);
    expired.setRelease(expired.getPlain() + counts.expired);
    counts.hits = 0;
    counts.misses = 0;
    counts.expired = 0;
  }

  void set(Store store) {
    take(store.counts());
    scripts.setRelease(store.scripts().size());
    peakBytes.setRelease(Math.max(peakBytes.getPlain(), store.bytes()));
    bytes.setRelease(store.bytes());
    expiring.setRelease(store.expiring());
  }
}
