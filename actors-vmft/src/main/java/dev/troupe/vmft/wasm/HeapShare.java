package dev.troupe.vmft.wasm;

import java.lang.ref.Cleaner;

/** The part of the heap that guests may fill. It says no before the node runs out of memory. */
final class HeapShare {
  private static final Cleaner CLEANER = Cleaner.create();

  private final long total;
  private long used;

  HeapShare(long total) {
    this.total = total;
  }

  /** The share is used up. */
  static final class Full extends IllegalStateException {
    private static final long serialVersionUID = 1;

    Full(long wanted, long free) {
      super(
          ("the node's heap has no room for %d MiB more, as %d MiB are left for guests;"
                  + " give the node a larger heap")
              .formatted((wanted + (1 << 20) - 1) >> 20, free >> 20));
    }
  }

  /** What one owner holds. */
  final class Account implements AutoCloseable {
    private long held;
    private boolean closed;

    /** Takes more, or gives back if the number is negative. Throws {@link Full}. */
    void add(long bytes) {
      synchronized (HeapShare.this) {
        if (bytes > total - used) {
          throw new Full(bytes, total - used);
        }
        if (!closed) {
          used += bytes;
          held += bytes;
        }
      }
    }

    @Override
    public void close() {
      synchronized (HeapShare.this) {
        add(-held);
        closed = true;
      }
    }
  }

  /** An empty account, which is closed at the latest when its owner has been collected. */
  Account open(Object owner) {
    Account account = new Account();
    CLEANER.register(owner, account::close);
    return account;
  }
}
