package dev.troupe.journal;

import com.typesafe.config.Config;
import dev.troupe.journal.plugin.FolderStates;
import dev.troupe.journal.plugin.StateStoreProvider;
import org.apache.pekko.actor.ExtendedActorSystem;

/** The plugin {@code troupe.state-store}: durable states in the node's data folder. */
public final class StatePlugin extends StateStoreProvider {
  /** The plugin's id. */
  public static final String IDENTIFIER = "troupe.state-store";

  /** Started by Pekko, with the plugin's section. */
  public StatePlugin(ExtendedActorSystem system, Config config) {
    super(system, config, new FolderStates(system, config));
  }
}
