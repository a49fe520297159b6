package dev.troupe.frangipani.cluster;

import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.frangipani.petal.store.BlockStore;
import dev.troupe.journal.budget.DiskAccount;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** Shows a Petal server only the space that the node's budget gives to it. */
record BudgetedStore(BlockStore store, DiskAccount account, long keptFree) implements BlockStore {

  /** Files stop growing at kept-free. No cap takes the lower half of that, which deletions need. */
  @Override
  public long free() throws IOException {
    account.reusable(store.reusable());
    long free = store.free();
    return Math.min(free, Math.max(account.measure() + Math.min(keptFree, free), keptFree / 2));
  }

  @Override
  public long disk() {
    return store.disk();
  }

  @Override
  public long epoch() {
    return store.epoch();
  }

  @Override
  public void enter(long epoch) {
    store.enter(epoch);
  }

  @Override
  public void scan(KeyRange range, Predicate<Version> visitor) throws IOException {
    store.scan(range, visitor);
  }

  @Override
  public byte[] read(Version version) throws IOException {
    return store.read(version);
  }

  @Override
  public List<Version> write(Collection<Version> versions) throws IOException {
    return store.write(versions);
  }

  @Override
  public void tick() throws IOException {
    store.tick();
  }

  @Override
  public void close() {
    store.close();
  }
}
