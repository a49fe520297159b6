package dev.troupe.tx.site;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads of an {@code XaDatabase}, or of blocking bodies. A call may wait for another
 * transaction's commit, so each open transaction can have its own.
 */
public final class DatabaseThreads {
  private static final int IDLE_SECONDS = 60;

  /** Takes a call only for an idle thread, so that the pool grows before anything waits. */
  private static final class Calls extends LinkedTransferQueue<Runnable> {
    private static final long serialVersionUID = 1;

    @Override
    public boolean offer(Runnable call) {
      return tryTransfer(call);
    }

    /** Few can wait here, as a transaction has at most two calls under way. */
    void await(Runnable call, ThreadPoolExecutor full) {
      if (full.isShutdown()) {
        throw new RejectedExecutionException("the node has stopped");
      }
      super.offer(call);
    }
  }

  private DatabaseThreads() {}

  /** A transaction needs one thread for its statements and one for its abort. One more scans. */
  public static ExecutorService create(String name, int maxTransactions) {
    Calls calls = new Calls();
    return new ThreadPoolExecutor(
        0,
        2 * maxTransactions + 1,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        calls,
        work -> new Thread(work, name),
        calls::await);
  }
}
