package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.VolumeSettings;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.QuorumSpace;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/** Holds a node's segments to its disk budget, and gives the space of erased pages back. */
public final class VolumeSpace {
  private final Path folder;
  private final VolumeSettings settings;
  private final DiskAccount account;
  private final QuorumSpace quorum;
  private final Executor blocking;
  private volatile RocksStore store;
  private long erasedAtLastCount;
  private CompletableFuture<Void> compaction = CompletableFuture.completedFuture(null);

  public VolumeSpace(ClusterNode node, String role, VolumeSettings settings) {
    this.settings = settings;
    folder = node.folder(role).resolve("pages");
    blocking = node.diskJobs();
    account = DiskBudget.of(node.system()).forData(role, folder, settings.keptFree());
    Predicate<Directory.Node> runsIt = other -> other.roles().contains(role);
    // Writes can do without two of a group's six segments (§2.1).
    quorum = new QuorumSpace(node, role, () -> List.of(runsIt), nodes -> Math.min(2, nodes / 3));
    quorum.report(account, runsIt);
    account.afterEachCount(this::reclaim);
  }

  public Store openStore() {
    RocksStore opened = new RocksStore(folder, settings);
    opened.keepWithin(account);
    opened.takeWritesWhile(this::takesRedo);
    store = opened;
    return opened;
  }

  /**
   * The space for deletions is open only while the writer refuses growth. A node that is full alone
   * takes the commits that are under way, and then falls behind.
   */
  private boolean takesRedo() {
    return account.measure() > 0
        || (account.spaceToShrink() > 0
            && (refusal().isPresent() || account.aboveFloor() > -settings.keptFree() / 4));
  }

  public Optional<String> refusal() {
    return quorum.refusal();
  }

  /** RocksDB drops old rows only in the course of further writes, which may never come. */
  private void reclaim() {
    long worthwhile = account.isShort() ? 0 : Math.max(account.usedBytes() / 4, 16 << 20);
    long erased = store == null ? 0 : store.erasedBytes();
    // A large commit erases pages for a while, and each compaction rewrites the whole store.
    boolean isDue = erased == erasedAtLastCount || account.isShort();
    erasedAtLastCount = erased;
    if (isDue && erased > worthwhile && compaction.isDone()) {
      compaction = CompletableFuture.runAsync(this::compact, blocking);
    }
  }

  private void compact() {
    try {
      store.compact();
    } catch (UncheckedIOException e) {
      LoggerFactory.getLogger(VolumeSpace.class)
          .warn("Aurora could not compact its pages: {}", e.getMessage());
    }
  }
}
