package dev.troupe.tx.coordinator;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.tx.TxSetup;
import dev.troupe.tx.site.Indexes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Lets the group drop expired keys and old changes: seldom while the coordinator has no work. */
final class Sweeper {
  private static final Duration WHILE_BUSY = Duration.ofSeconds(5);
  private static final Duration WHILE_IDLE = Duration.ofMinutes(1);

  private final TxSetup setup;
  private final Indexes indexes;
  private CompletableFuture<Boolean> leavesMore = completedFuture(false);
  private long last;
  private boolean isBusy = true;

  Sweeper(TxSetup setup, Indexes indexes) {
    this.setup = setup;
    this.indexes = indexes;
    last = setup.now();
  }

  void onMessage() {
    isBusy = true;
  }

  void tick() {
    if (leavesMore.isDone()
        && (leavesMore.join() || setup.hasPassed(isBusy ? WHILE_BUSY : WHILE_IDLE, last))
        && indexes.areReady()) {
      last = setup.now();
      isBusy = false;
      leavesMore =
          indexes
              .group()
              .sweep(indexes.settings.keepFeed(), indexes.settings.maxFeedBytes())
              .exceptionally(silence -> false)
              .toCompletableFuture();
    }
  }
}
