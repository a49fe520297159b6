package dev.troupe.vmft.wasm;

import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The part of the heap that guests may fill. It says no before the node runs out of memory. */
final class HeapShare {
  private static final long BETWEEN_COLLECTIONS = TimeUnit.MINUTES.toNanos(1);

  private final Set<Account> accounts = new HashSet<>();
  private final long total;
  private long used;
  private long collectedAt = System.nanoTime() - BETWEEN_COLLECTIONS;

  HeapShare(long total) {
    this.total = total;
  }

  /** The share is used up. */
  static final class Full extends IllegalStateException {
    private static final long serialVersionUID = 1;

    Full(long wanted, long free) {
      super(
          ("the node's heap has no room for %s MiB more, as %s MiB are left for guests;"
                  + " give the node a larger heap, or lower %s.max-memory")
              .formatted((wanted + (1 << 20) - 1) >> 20, free >> 20, WasmSettings.SECTION));
    }
  }

  /** What one owner holds. */
  final class Account implements AutoCloseable {
    private final WeakReference<Object> owner;
    private long held;

    private Account(Object owner) {
      this.owner = new WeakReference<>(owner);
    }

    /** Takes more, or gives back if the number is negative. Throws {@link Full}. */
    void add(long bytes) {
      synchronized (HeapShare.this) {
        if (bytes > total - used && bytes <= total && isTimeToCollect()) {
          System.gc(); // only a full collection finds the programs that no guest uses any more
          closeCollected();
        }
        if (bytes > total - used) {
          throw new Full(bytes, total - used);
        }
        if (accounts.contains(this)) {
          used += bytes;
          held += bytes;
        }
      }
    }

    @Override
    public void close() {
      synchronized (HeapShare.this) {
        add(-held);
        accounts.remove(this);
      }
    }
  }

  /** An empty account, which is closed at the latest when its owner has been collected. */
  synchronized Account open(Object owner) {
    closeCollected();
    Account account = new Account(owner);
    accounts.add(account);
    return account;
  }

  /** Rarely, as it stops the node, and whoever is refused tries again. */
  private boolean isTimeToCollect() {
    boolean due = System.nanoTime() - collectedAt >= BETWEEN_COLLECTIONS;
    collectedAt = due ? System.nanoTime() : collectedAt;
    return due;
  }

  private void closeCollected() {
    List.copyOf(accounts).stream()
        .filter(account -> account.owner.refersTo(null))
        .forEach(Account::close);
  }
}
