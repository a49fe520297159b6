package com.example.versions;

import com.typesafe.config.Config;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** A start class among the tests. */
public final class PriceDriver implements Supplier<String> {
  private final Config config;

  public PriceDriver(ActorSystem<?> system) {
    config = system.settings().config();
  }

  @Override
  public String get() {
    return Price.of()
        + " "
        + (config.hasPath("shop.unit") ? config.getString("shop.unit") : "cents");
  }
}
