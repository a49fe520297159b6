package dev.troupe.shards;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.shards.Placement.Place;

/** All that the controller tells the nodes. */
@Growing
record ControllerState(Placement placement, Hosting hosting) implements KryoMessage {
  static final ControllerState FIRST = new ControllerState(Placement.FIRST, Hosting.NONE);

  /** Rises with each change, as each of its terms only rises. */
  long version() {
    return placement.latest().number()
        + placement.places().stream().mapToLong(Place::number).sum()
        + hosting.version();
  }
}
