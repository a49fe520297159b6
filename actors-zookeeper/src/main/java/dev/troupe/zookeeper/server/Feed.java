package dev.troupe.zookeeper.server;

import dev.troupe.zookeeper.machine.Applied;
import dev.troupe.zookeeper.tree.DataTree;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Carries the steps of a member's state machine to its server. The machine never waits: a server
 * that falls too far behind skips to the newest tree, and its clients connect again.
 */
public final class Feed {
  private static final int CAPACITY = 1 << 17;

  private final ConcurrentLinkedDeque<Applied> steps = new ConcurrentLinkedDeque<>();
  private final AtomicInteger size = new AtomicInteger();
  private final AtomicInteger machines = new AtomicInteger();
  private final AtomicBoolean woken = new AtomicBoolean();
  private volatile Runnable wake = () -> {};
  private volatile DataTree newest = DataTree.INITIAL;
  private volatile boolean used;

  /** The way in for a new machine. Raft makes one at each restart; its forerunner is not heard. */
  public Consumer<Applied> forNewMachine() {
    int machine = machines.incrementAndGet();
    add(new Applied(DataTree.INITIAL, List.of(), new Applied.Skipped()));
    return step -> {
      if (machines.get() == machine) {
        add(step);
      }
    };
  }

  private void add(Applied step) {
    newest = step.tree();
    if (!used
        && (newest.zxid() != DataTree.INITIAL.zxid()
            || !(step.cause() instanceof Applied.Skipped))) {
      used = true;
    }
    if (size.get() < CAPACITY) {
      steps.add(step);
      size.incrementAndGet();
    } else {
      skipTo(step.tree());
    }
    if (woken.compareAndSet(false, true)) {
      wake.run();
    }
  }

  /** Drops from the newest end first, so that the server never takes a step behind a gap. */
  private void skipTo(DataTree tree) {
    while (steps.pollLast() != null) {
      size.decrementAndGet();
    }
    steps.add(new Applied(tree, List.of(), new Applied.Skipped()));
    size.incrementAndGet();
  }

  /** The newest tree of the machine, which the server may not have yet. */
  public DataTree newest() {
    return newest;
  }

  /** Whether a client has come, or the tree has been written. A new session takes no zxid. */
  public boolean isUsed() {
    return used;
  }

  /** Runs {@code wakeServer} now, and whenever steps wait that no {@link #drain} is due for. */
  void subscribe(Runnable wakeServer) {
    wake = wakeServer;
    woken.set(true);
    wakeServer.run();
  }

  /** Hands over up to so many steps, and wakes the server again if more are left. */
  public void drain(int max, Consumer<Applied> server) {
    woken.set(false);
    for (int taken = 0; taken < max; taken++) {
      Applied step = steps.poll();
      if (step == null) {
        return;
      }
      size.decrementAndGet();
      server.accept(step);
    }
    if (woken.compareAndSet(false, true)) {
      wake.run();
    }
  }
}
