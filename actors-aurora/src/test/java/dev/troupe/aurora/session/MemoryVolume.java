package dev.troupe.aurora.session;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.troupe.aurora.volume.Change;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeException;
import dev.troupe.aurora.volume.VolumeException.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** A volume in memory, whose test says when commits become durable and who writes. */
final class MemoryVolume {
  private static final byte[] ZEROS = new byte[Volume.PAGE_BYTES];

  private final Map<Long, NavigableMap<Long, byte[]>> pages = new HashMap<>();
  private final NavigableMap<Long, Integer> pins = new TreeMap<>();
  private final List<CompletableFuture<Void>> undurable = new ArrayList<>();
  private final long maxTransactionBytes;
  private String writer = "n1";
  private long epoch = 1;
  private long issued;
  private long head;
  private long durable;
  private long redoBytes;
  private boolean holding;

  /** Runs before each mini-transaction that has changes. */
  volatile Runnable beforeAppend = () -> {};

  volatile Optional<String> noSpace = Optional.empty();

  MemoryVolume(long maxTransactionBytes) {
    this.maxTransactionBytes = maxTransactionBytes;
  }

  /** From now on commits do not become durable. */
  synchronized void hold() {
    holding = true;
  }

  synchronized void release() {
    holding = false;
    durable = head;
    undurable.forEach(commit -> commit.complete(null));
    undurable.clear();
  }

  /** Appoints a writer, which cuts off what is not durable. */
  synchronized void takeOver(String node) {
    writer = node;
    epoch++;
    head = durable;
    holding = false;
    pages.values().forEach(versions -> versions.tailMap(durable, false).clear());
    VolumeException fenced = new VolumeException(Reason.UNKNOWN_OUTCOME, "the writer was fenced");
    undurable.forEach(commit -> commit.completeExceptionally(fenced));
    undurable.clear();
  }

  synchronized int undurableCommits() {
    return undurable.size();
  }

  synchronized long redoBytes() {
    return redoBytes;
  }

  synchronized int openSnapshots() {
    return pins.values().stream().mapToInt(count -> count).sum();
  }

  synchronized long pagesInUse() {
    return pages.keySet().stream().filter(page -> !Arrays.equals(image(page, head), ZEROS)).count();
  }

  private synchronized byte[] image(long page, long lsn) {
    var version = pages.getOrDefault(page, new TreeMap<>()).floorEntry(lsn);
    return version == null ? ZEROS : version.getValue();
  }

  private synchronized void pin(long lsn, int more) {
    pins.merge(lsn, more, (old, added) -> old + added == 0 ? null : old + added);
  }

  private synchronized Volume.Commit append(View view, List<Change> changes) {
    view.close();
    if (!changes.isEmpty()) {
      beforeAppend.run();
    }
    if (view.began != epoch) {
      throw new VolumeException(Reason.NOT_WRITER, "the writer was fenced");
    } else if (view.lsn != head) {
      throw new VolumeException(Reason.CONFLICT, "two transactions wrote at once");
    } else if (changes.stream().mapToLong(Change::bytes).sum() > maxTransactionBytes) {
      throw new VolumeException(Reason.TOO_LARGE, "the mini-transaction is too large");
    }
    head = changes.isEmpty() ? head : ++issued;
    long oldest = pins.isEmpty() ? durable : Math.min(durable, pins.firstKey());
    for (Change change : changes) {
      byte[] image = image(change.page(), view.lsn).clone();
      change.applyTo(image);
      var versions = pages.computeIfAbsent(change.page(), page -> new TreeMap<>());
      versions.put(head, image);
      Optional.ofNullable(versions.floorKey(oldest)).ifPresent(it -> versions.headMap(it).clear());
      redoBytes += change.runs().length;
    }
    CompletableFuture<Void> commit = new CompletableFuture<>();
    undurable.add(commit);
    if (!holding) {
      release();
    }
    return new Volume.Commit(head, commit);
  }

  private final class View implements Volume.Transaction {
    private final long lsn;
    private final long began = epoch;
    private final AtomicBoolean closed = new AtomicBoolean();

    View(long lsn) {
      this.lsn = lsn;
      pin(lsn, 1);
    }

    @Override
    public long lsn() {
      return lsn;
    }

    @Override
    public CompletionStage<byte[]> read(long page) {
      return closed.get()
          ? failedFuture(new IllegalStateException("the snapshot is closed"))
          : completedFuture(image(page, lsn));
    }

    @Override
    public Optional<String> lackOfSpace() {
      return noSpace;
    }

    @Override
    public Volume.Commit commit(List<Change> changes) {
      return append(this, changes);
    }

    @Override
    public void close() {
      if (!closed.getAndSet(true)) {
        pin(lsn, -1);
      }
    }
  }

  Volume on(String node) {
    return new Volume() {
      @Override
      public void holdRedo(CompletionStage<?> until) {}

      @Override
      public Role role() {
        synchronized (MemoryVolume.this) {
          State state = node.equals(writer) ? State.OPEN : State.FOLLOWING;
          return new Role(state, epoch, Optional.of(writer));
        }
      }

      @Override
      public CompletionStage<Snapshot> snapshot(long atLeast) {
        synchronized (MemoryVolume.this) {
          if (atLeast > durable) {
            throw new AssertionError("a session has seen a commit that is not durable");
          }
          return completedFuture(new View(durable));
        }
      }

      @Override
      public CompletionStage<Snapshot> current() {
        synchronized (MemoryVolume.this) {
          return node.equals(writer)
              ? snapshot(0)
              : failedFuture(new VolumeException(Reason.NOT_WRITER, node + " is a replica"));
        }
      }

      @Override
      public CompletionStage<Transaction> begin() {
        synchronized (MemoryVolume.this) {
          return node.equals(writer)
              ? completedFuture(new View(head))
              : failedFuture(new VolumeException(Reason.NOT_WRITER, node + " is a replica"));
        }
      }

      @Override
      public long maxTransactionBytes() {
        return maxTransactionBytes;
      }
    };
  }
}
