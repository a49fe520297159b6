package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Change;
import dev.troupe.aurora.volume.Epoch;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.InstanceInput;
import dev.troupe.aurora.volume.Layout;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeException;
import dev.troupe.aurora.volume.VolumeException.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Where the engine's threads meet the node's writer or replica. Cached pages, pins and the giving
 * of LSNs take only a lock, so the turn to write passes on without a change of thread. The actor
 * sends the records, and moves the durable point. No stage is completed under the lock.
 */
public final class BufferPool implements Volume {
  private static final String NO_LEASE =
      "the writer may lack the last commits, because fewer than four of six segments confirm it; only a replica's session can read";

  private final Host host;
  private final Consumer<InstanceInput> instance;
  private final PageCache cache;
  private final TreeSet<View> pins =
      new TreeSet<>(
          Comparator.<View>comparingLong(view -> view.pin.lsn())
              .thenComparingLong(view -> view.number));
  private final List<Waiter<?>> waiters = new ArrayList<>();
  private volatile Role role = new Role(State.ATTACHING, 0, Optional.empty());
  private volatile Supplier<Optional<String>> noSpace = Optional::empty;
  private Point durable = Point.ZERO;
  private long views;
  private long uncommittedBytes;
  private boolean holdsRedo;

  /** Null unless this node may append. */
  private Head head;

  /** The end of the log in one epoch. */
  private static final class Head {
    Point point;
    long nextLsn;
    long undurableBytes;
    long leaseEnd;
    List<RedoRecord> unsent = new ArrayList<>();
  }

  /** A call that waits until its attempt gives something, or throws. */
  private record Waiter<T>(
      long deadline, Supplier<T> attempt, Supplier<VolumeException> late, CompletableFuture<T> to) {

    /** What ends the call, or null. */
    Runnable ending(long now) {
      try {
        T result = attempt.get();
        if (result == null && now > deadline) {
          throw late.get();
        }
        return result == null ? null : () -> deliver(result);
      } catch (VolumeException e) {
        return () -> to.completeExceptionally(e);
      }
    }

    private void deliver(T result) {
      if (!to.complete(result) && result instanceof Snapshot unwanted) {
        unwanted.close();
      }
    }
  }

  public BufferPool(Host host, Consumer<InstanceInput> instance) {
    this.host = host;
    this.instance = instance;
    this.cache = new PageCache(host.settings.cacheBytes());
  }

  @Override
  public Role role() {
    return role;
  }

  @Override
  public long maxTransactionBytes() {
    return host.settings.maxTransactionBytes();
  }

  @Override
  public CompletionStage<Snapshot> snapshot(long atLeast) {
    return await(
        () -> servesSnapshots() && durable.lsn() >= atLeast ? new View(durable, null) : null,
        () ->
            unavailable(
                servesSnapshots()
                    ? "this node has not caught up with the commit " + atLeast
                    : "this node has not reached three segments of each group"));
  }

  private boolean servesSnapshots() {
    return switch (role.state()) {
      case FOLLOWING, OPEN, READ_ONLY -> true;
      case ATTACHING, RECOVERING, FENCED -> false;
    };
  }

  @Override
  public CompletionStage<Snapshot> current() {
    return await(
        () -> {
          if (holdsLease()) {
            return new View(durable, null);
          } else if (role.state() == State.READ_ONLY) {
            throw new VolumeException(Reason.NO_QUORUM, NO_LEASE);
          } else if (head == null && role.state() != State.RECOVERING) {
            throw notWriter();
          }
          return null;
        },
        this::notReady);
  }

  @Override
  public CompletionStage<Transaction> begin() {
    return await(
        () -> {
          if (role.state() == State.RECOVERING) {
            return null;
          }
          requireOpen(head);
          boolean hasSpace = head.undurableBytes < host.settings.undurableBytes();
          // A transaction that changes nothing meets no segment, and may not be stale either.
          return hasSpace && holdsLease() ? new View(head.point, head) : null;
        },
        this::notReady);
  }

  private VolumeException notReady() {
    return unavailable(
        role.state() == State.RECOVERING
            ? "the writer has not recovered"
            : "four of six segments have not caught up with the writer");
  }

  @Override
  public void holdRedo(CompletionStage<?> until) {
    setHoldsRedo(true);
    var unused = until.whenComplete((result, error) -> setHoldsRedo(false));
  }

  private synchronized void setHoldsRedo(boolean holds) {
    holdsRedo = holds;
    if (!holds && head != null && !head.unsent.isEmpty()) {
      instance.accept(Instance.Signal.APPENDED);
    }
  }

  private void requireOpen(Head expected) {
    if (role.state() == State.READ_ONLY) {
      throw new VolumeException(
          Reason.NO_QUORUM,
          "the database is read only, because fewer than four of six segments take writes: nodes are away, or their disks are full");
    }
    if (role.state() != State.OPEN || head == null || head != expected) {
      throw notWriter();
    }
  }

  private VolumeException notWriter() {
    return new VolumeException(Reason.NOT_WRITER, host.node + " is not the writer any more");
  }

  private VolumeException unavailable(String why) {
    return new VolumeException(
        Reason.UNAVAILABLE, why + " within " + host.settings.callTimeout().toMillis() + " ms");
  }

  private synchronized <T> CompletableFuture<T> await(
      Supplier<T> attempt, Supplier<VolumeException> late) {
    Waiter<T> waiter = new Waiter<>(host.deadline(), attempt, late, new CompletableFuture<>());
    Runnable ending = waiter.ending(0);
    if (ending == null) {
      waiters.add(waiter);
    } else {
      ending.run(); // nothing depends on it yet
    }
    return waiter.to();
  }

  /** Ends the calls that have their answer, or have waited too long. */
  void wake() {
    List<Runnable> endings = new ArrayList<>();
    synchronized (this) {
      long now = host.now();
      waiters.removeIf(
          waiter -> {
            Runnable ending = waiter.ending(now);
            return ending != null && endings.add(ending);
          });
    }
    endings.forEach(Runnable::run);
  }

  public void limitGrowth(Supplier<Optional<String>> refusal) {
    noSpace = refusal;
  }

  void setRole(Role now) {
    if (!now.equals(role)) {
      synchronized (this) {
        role = now;
      }
      wake();
    }
  }

  synchronized Point durable() {
    return durable;
  }

  synchronized Point oldestRead() {
    return pins.isEmpty() ? durable : pins.first().pin;
  }

  /** Moves to a later durable point, by its records if they continue the log that is here. */
  synchronized void follow(long from, Point to, List<RedoRecord> records) {
    if (to.lsn() > durable.lsn()) {
      if (from == durable.lsn() && !records.isEmpty()) {
        cache.append(records);
        cache.trim(to.lsn());
      } else {
        cache.restartAt(to.lsn());
      }
      durable = to;
    }
  }

  synchronized void offer(long page, long lsn, byte[] image) {
    cache.offer(page, lsn, image);
  }

  synchronized void open(Epoch epoch) {
    follow(0, epoch.cut(), List.of());
    head = new Head();
    head.point = epoch.cut();
    head.nextLsn = epoch.firstLsn();
  }

  /** The records that were appended since the last call. */
  synchronized List<RedoRecord> takeUnsent() {
    List<RedoRecord> taken = head.unsent;
    head.unsent = new ArrayList<>();
    return taken;
  }

  /** Four segments of each group have answered what this writer sent at that time; 0 if never. */
  synchronized void confirm(long at) {
    head.leaseEnd = at == 0 ? 0 : at + host.settings.lease().toNanos();
  }

  /** While it does, no other writer can recover: see {@code LeaseGrant}. */
  synchronized boolean holdsLease() {
    return head != null && host.now() < head.leaseEnd;
  }

  /** The writer's VDL has moved over these records. */
  synchronized void makeDurable(Point vdl, List<RedoRecord> records) {
    durable = vdl;
    head.undurableBytes -= RedoRecord.bytes(records);
    weigh();
    cache.trim(vdl.lsn());
  }

  synchronized void abandonHead() {
    head = null;
    weigh();
    cache.discardAbove(durable.lsn());
  }

  private void weigh() {
    host.undurableBytes = uncommittedBytes + (head == null ? 0 : head.undurableBytes);
  }

  /** A snapshot, or a transaction. It is made under the lock. */
  private final class View implements Transaction {
    final long number = views++;
    final Point pin = durable;
    private final Point point;

    /** Null in a snapshot. */
    private final Head begunAt;

    private boolean closed;
    private long changedBytes;

    View(Point point, Head begunAt) {
      this.point = point;
      this.begunAt = begunAt;
      pins.add(this);
    }

    @Override
    public long lsn() {
      return point.lsn();
    }

    @Override
    public CompletionStage<byte[]> read(long page) {
      if (page < 0) {
        throw new IllegalArgumentException("there is no page " + page);
      }
      synchronized (BufferPool.this) {
        requireNotClosed();
        if (begunAt != null && begunAt != head) {
          return CompletableFuture.failedFuture(notWriter());
        }
        byte[] cached = cache.read(page, lsn(), oldestRead().lsn(), durable.lsn());
        if (cached != null) {
          host.meters.cacheHits.increment();
          return CompletableFuture.completedFuture(cached);
        }
        // Segments serve only what is durable, and the rest of the page's log is still here.
        Point base = lsn() <= durable.lsn() ? point : durable;
        List<RedoRecord> later = cache.between(page, base.lsn(), lsn());
        CompletableFuture<byte[]> image = new CompletableFuture<>();
        CompletionStage<byte[]> changed = image.thenApply(bytes -> PageCache.apply(bytes, later));
        host.meters.pageFetches.increment();
        instance.accept(new PageReads.Fetch(page, base, host.deadline(), image));
        return changed;
      }
    }

    @Override
    public Optional<String> lackOfSpace() {
      return noSpace.get();
    }

    @Override
    public void hasChanged(long bytes) {
      synchronized (BufferPool.this) {
        if (!closed) {
          uncommittedBytes += bytes - changedBytes;
          changedBytes = bytes;
          weigh();
        }
      }
    }

    @Override
    public Commit commit(List<Change> changes) {
      List<Change> real = changes.stream().filter(change -> !change.isEmpty()).toList();
      long bytes = real.stream().mapToLong(Change::bytes).sum();
      synchronized (BufferPool.this) {
        requireNotClosed();
        try {
          if (!real.isEmpty()) {
            requireOpen(begunAt);
            requireNext(bytes);
            append(real, bytes);
          } else if (begunAt != head) {
            throw notWriter();
          }
        } finally {
          close();
        }
        long end = real.isEmpty() ? lsn() : head.point.lsn();
        return new Commit(end, whenDurable(end));
      }
    }

    private void requireNext(long bytes) {
      if (head.point.lsn() != lsn()) {
        throw new VolumeException(Reason.CONFLICT, "another transaction has committed meanwhile");
      }
      if (bytes > maxTransactionBytes()) {
        throw new VolumeException(
            Reason.TOO_LARGE,
            "the transaction has %s bytes of redo, and troupe.aurora.volume.max-transaction-bytes allows %s"
                .formatted(bytes, maxTransactionBytes()));
      }
    }

    private void append(List<Change> changes, long bytes) {
      Layout layout = host.configuration.layout();
      long[] tails = Arrays.copyOf(point.tails(), layout.groups());
      List<RedoRecord> records = new ArrayList<>(changes.size());
      long previous = lsn();
      for (Change change : changes) {
        int group = layout.groupOf(change.page());
        boolean ends = records.size() == changes.size() - 1;
        records.add(new RedoRecord(head.nextLsn, previous, tails[group], ends, change));
        previous = head.nextLsn++;
        tails[group] = previous;
      }
      cache.append(records);
      head.point = new Point(previous, tails);
      head.undurableBytes += bytes;
      weigh();
      if (head.unsent.isEmpty() && !holdsRedo) {
        instance.accept(Instance.Signal.APPENDED);
      }
      head.unsent.addAll(records);
    }

    private CompletionStage<Void> whenDurable(long end) {
      return await(
              () -> {
                if (begunAt != head) {
                  throw inDoubt("the writer was replaced");
                }
                return durable.lsn() >= end ? Boolean.TRUE : null;
              },
              () -> inDoubt("four of six segments have not answered in time"))
          .thenApply(reached -> null);
    }

    private VolumeException inDoubt(String why) {
      return new VolumeException(
          Reason.UNKNOWN_OUTCOME, why + ", so the commit may or may not have taken effect");
    }

    private void requireNotClosed() {
      if (closed) {
        throw new IllegalStateException("the read point " + lsn() + " was released");
      }
    }

    @Override
    public void close() {
      synchronized (BufferPool.this) {
        hasChanged(0);
        closed = true;
        pins.remove(this);
      }
    }
  }
}
