package dev.troupe.net;

import com.typesafe.config.Config;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * The section {@code troupe.masters}: the plugins that an event-sourced master names. So the
 * masters can be on the replicated journal while the application keeps its own default.
 */
@InternalApi
public record MastersJournal(String journalPluginId, String snapshotPluginId) {
  private static final String SECTION = "troupe.masters";

  /** Pekko's defaults in a program without actors-cluster, which has that section. */
  public static MastersJournal of(ActorSystem<?> system) {
    Config config = system.settings().config();
    return new MastersJournal(plugin(config, "journal-plugin"), plugin(config, "snapshot-plugin"));
  }

  private static String plugin(Config config, String key) {
    return config.hasPath(SECTION + "." + key) ? config.getString(SECTION + "." + key) : "";
  }
}
