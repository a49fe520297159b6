package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.layout.Inode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Tracks what the kernel may cache, and keeps that coherent.
 *
 * <p>Attributes are cached under their inode's lock and within the lease, and invalidated before
 * the lock is released. Invalidating names could deadlock with a call that waits for the release.
 * So the names of files are not cached, {@link CachedNames} expire, and {@link Mappings} have rules
 * of their own.
 */
public final class KernelCache {
  private static final long MAX_NAME_NANOS = 500_000_000;
  private static final int MAX_PINS = 8192;

  /** Attributes that the kernel has got under the present lock. */
  private record Sent(long node, boolean cached) {}

  private record Pin(long node, long until) {}

  public final CachedNames names = new CachedNames();
  public final Mappings mappings;
  public final KernelSizes sizes;
  private final LongConsumer invalidateAttributes;
  private final Map<Long, Sent> sentByLock = new HashMap<>();

  /** The oldest first. */
  private final Map<Long, Pin> pinsByLock = new LinkedHashMap<>();

  private final List<Runnable> afterReply = new ArrayList<>();
  private Mount mount;
  private long sizesDue;
  private boolean refreshingSizes;

  public KernelCache(Kernel kernel, LongConsumer recallPages) {
    invalidateAttributes = kernel::invalidateAttributes;
    mappings = new Mappings(kernel::invalidatePages, recallPages);
    sizes = new KernelSizes(kernel);
  }

  /** The kernel outlives a lost lease. */
  void attachTo(Mount current) {
    if (!current.equals(mount)) {
      mount = current;
      current.kernel = this;
      List.copyOf(sentByLock.keySet()).forEach(this::invalidate);
      names.doubtAll();
      sizes.doubtAll();
      sizesDue = now();
      refreshingSizes = false;
      mappings.onLeaseLost();
      pinsByLock.clear();
    }
  }

  public void invalidate(long lock) {
    mappings.onLockReleased(lock);
    sizes.doubt(lock);
    names.doubt(lock);
    Sent sent = sentByLock.remove(lock);
    if (sent != null && sent.cached()) {
      invalidateAttributes.accept(sent.node());
    }
  }

  public void onOpened(OpenFile open, Inode file) {
    boolean sent = sentByLock.containsKey(file.block);
    if (!sent) {
      // An invalidation misses an inode that the kernel is still setting up after a lookup.
      invalidateAttributes.accept(NodeId.of(file));
    }
    mappings.onOpened(open);
    sizes.onOpened(open, file, sent);
  }

  /** Before the inode enters the cache. */
  void onChanged(Inode inode) {
    if (mount.isOpen(inode.block)) {
      mappings.onChanged(mount.cache.get(inode.block), inode);
      sizes.onChanged(inode);
    }
  }

  public void onReleased(OpenFile open) {
    mappings.onReleased(open);
    sizes.onReleased(open);
  }

  /**
   * The first attributes under a lock get no lifetime, and so need no invalidation. The kernel
   * drops a reply that an invalidation overtakes, and would keep an old size for {@code lseek}.
   */
  public long attributeNanos(Transaction tx, Inode inode, boolean cacheable) {
    Sent before = sentByLock.get(inode.block);
    long nanos = cacheable && before != null ? mount.trustedNanos() / 2 : 0;
    Sent sent = new Sent(NodeId.of(inode), nanos > 0 || (before != null && before.cached()));
    tx.onCommit(
        () -> {
          sentByLock.put(inode.block, sent);
          sizes.onSent(inode);
          if (nanos > 0) {
            afterReply.add(() -> invalidateUnlessTrusted(sent.node(), nanos));
          }
        });
    return nanos;
  }

  /**
   * A lifetime begins with the reply. Before it, the call may have given up a revoked lock, or this
   * process may have stood still.
   */
  private void invalidateUnlessTrusted(long node, long nanos) {
    if (!sentByLock.containsKey(NodeId.lock(node)) || mount.trustedNanos() < nanos) {
      invalidateAttributes.accept(node);
    }
  }

  public long nameNanos(Transaction tx, long parent, String name, Inode child) {
    if (!child.isDirectory() || names.isContended(parent)) {
      return 0;
    }
    long nanos = Math.min(MAX_NAME_NANOS, leaseNanos() / 20);
    // Twice, as the kernel counts from when the calling thread runs again.
    Runnable remember = () -> names.add(parent, name, child.number(), now() + 2 * nanos);
    tx.onCommit(remember); // a revoke may come before the reply
    tx.onCommit(() -> afterReply.add(remember));
    return nanos;
  }

  public boolean hasStaleNames(Transaction tx, Inode directory) {
    return names.anyStale(tx, directory, now(), 6 * leaseNanos());
  }

  /** Linux does not wait for the pages of a FUSE mount in {@code syncfs}, so they are recalled. */
  public void afterChangedPages(Call<?> call, Runnable then) {
    mappings.recallAll();
    mount.when(() -> call.isOver() || mappings.areRecalled(), then);
  }

  void onReplied() {
    afterReply.forEach(Runnable::run);
    afterReply.clear();
  }

  /**
   * Keeps a file open for a moment after its lookup, so that the rest of the system call finds it
   * even if a rename replaces it.
   */
  public void pin(long node) {
    long lock = NodeId.lock(node);
    if (pinsByLock.remove(lock) == null) {
      mount.onOpened(lock);
    }
    pinsByLock.put(lock, new Pin(node, now() + leaseNanos() / 5));
    if (pinsByLock.size() > MAX_PINS) {
      unpin(oldestPin().node());
    }
  }

  public void unpin(long node) {
    long lock = NodeId.lock(node);
    Pin pin = pinsByLock.get(lock);
    if (pin != null && pin.node() == node) {
      pinsByLock.remove(lock);
      mount.onClosed(lock);
    }
  }

  void tick(long now) {
    names.expire(now);
    if (!mount.isUsable()) {
      mappings.invalidateReadOnly();
    } else if (!refreshingSizes && now - sizesDue >= 0) {
      // Each time may cost the writer a write-back.
      sizesDue = now + leaseNanos() / 10;
      refreshingSizes = true;
      sizes.refreshAll(mount, () -> refreshingSizes = false);
    }
    while (!pinsByLock.isEmpty() && now - oldestPin().until() > 0) {
      unpin(oldestPin().node());
    }
  }

  private Pin oldestPin() {
    return pinsByLock.values().iterator().next();
  }

  private long leaseNanos() {
    return mount.settings.lock().lease().toNanos();
  }

  private long now() {
    return mount.world.clock().monotonicNanos();
  }
}
