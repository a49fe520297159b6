package dev.troupe.shards;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a member of the store can do, as it tells the others during an upgrade.
 *
 * @param supported the latest revision of commands that it can apply; 0 if it knows no revisions
 * @param used the revision that it proposes
 * @param founding whether it takes the group for new; empty until it has read its log
 * @param sharding whether it can be a member of a store of several groups
 * @param spreading whether it can be a node of a store whose groups live on only some nodes
 */
@Growing
@InternalApi
public record StoreVersion(
    int supported, int used, Optional<Boolean> founding, boolean sharding, boolean spreading)
    implements KryoMessage {
  /** Of a node from before spread stores. */
  public StoreVersion(int supported, int used, Optional<Boolean> founding, boolean sharding) {
    this(supported, used, founding, sharding, false);
  }

  boolean isFounding() {
    return founding.orElse(false);
  }
}
