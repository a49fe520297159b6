package dev.troupe.tx;

import dev.troupe.tx.xa.BranchXid;
import java.util.AbstractList;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * What {@link XaDatabase#recover} returns. The participant reaches the database through it, so a
 * {@link Resource} that wraps one has nothing more to pass on than its five methods.
 *
 * <p>As a list it leaves out the branches that bear another coordinator's mark.
 */
@InternalApi
public final class XaScan extends AbstractList<TxId> {
  public final XaDatabase database;

  /** The prepared branches of all sites of this name. */
  public final List<BranchXid> branches;

  private final List<TxId> ids;

  XaScan(XaDatabase database, List<BranchXid> branches, long mark) {
    this.database = database;
    this.branches = branches;
    this.ids =
        branches.stream()
            .filter(xid -> xid.mark() == mark || xid.mark() == BranchXid.UNMARKED)
            .map(BranchXid::id)
            .toList();
  }

  @Override
  public TxId get(int index) {
    return ids.get(index);
  }

  @Override
  public int size() {
    return ids.size();
  }
}
