package dev.troupe.replicated;

import com.typesafe.config.Config;
import dev.troupe.journal.plugin.StateStoreProvider;
import org.apache.pekko.actor.ExtendedActorSystem;

/** The plugin that keeps the states of DurableStateBehavior in the group. */
public final class RaftStateStore extends StateStoreProvider {
  /** The plugin's id. */
  public static final String IDENTIFIER = "troupe.replicated.state-store";

  /** Started by Pekko, with the plugin's section. */
  public RaftStateStore(ExtendedActorSystem system, Config config) {
    super(system, config, new GroupStates(ReplicatedGroup.get(system)));
  }
}
