package dev.troupe.craq;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/** What an operator does with the chains. A stage fails with {@link CraqException}. */
public interface CraqAdmin {
  /** A key with its item. */
  @InternalApi
  record Entry(Key key, Item item) {}

  /**
   * Up to about 1.5 MiB of one chain's items, in the order of their keys.
   *
   * @param entries may be empty although more follows
   * @param next where the next page begins; empty at the chain's end
   */
  @InternalApi
  record Page(List<Entry> entries, Optional<Key> next) {}

  /** Asks the manager for all chains and nodes. */
  CompletionStage<CraqStatus> status();

  /**
   * Begins to move all chains off a node; {@link CraqStatus#chainsOn} tells when that is done. With
   * too few other nodes the chains get shorter, but the last copy stays. The node takes no chains
   * until {@link #undrain}, or until it starts with an empty folder.
   */
  CompletionStage<CraqStatus> drain(String node);

  /** Lets a drained node take chains again. */
  CompletionStage<CraqStatus> undrain(String node);

  /**
   * Gives up the items of each chain whose members have all lost their copies or are drained and
   * away, and starts it empty on the other nodes. No other chain is touched.
   */
  CompletionStage<CraqStatus> abandonLostChains();

  /**
   * Reads a page of a chain, for a backup. A scan sees each item that exists from its start to its
   * end once, as it was at some moment in between.
   *
   * @param chain from 0 to below the number of {@link CraqStatus#chains}
   * @param after empty for the first page, then the previous page's {@code next}
   */
  @InternalApi
  CompletionStage<Page> scan(int chain, Optional<Key> after);
}
