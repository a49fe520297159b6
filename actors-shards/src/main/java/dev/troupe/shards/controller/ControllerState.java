package dev.troupe.shards.controller;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.shards.Placement;
import dev.troupe.shards.Placement.Place;
import dev.troupe.shards.protocol.Hosting;

/** All that the controller tells the nodes. */
@Growing
public record ControllerState(Placement placement, Hosting hosting) implements KryoMessage {
  public static final ControllerState FIRST = new ControllerState(Placement.FIRST, Hosting.NONE);

  /** Rises with each change, as each of its terms only rises. */
  public long version() {
    return placement.latest().number()
        + placement.places().stream().mapToLong(Place::number).sum()
        + hosting.version();
  }
}
