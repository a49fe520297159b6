package dev.troupe.net;

import com.typesafe.config.Config;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The section {@code troupe.masters}: the plugins that an event-sourced master names. So the
 * masters can be on the replicated journal while the application keeps its own default.
 */
public record MastersJournal(String journalPluginId, String snapshotPluginId) {
  /** Those of this system's configuration. */
  public static MastersJournal of(ActorSystem<?> system) {
    Config section = system.settings().config().getConfig("troupe.masters");
    return new MastersJournal(
        section.getString("journal-plugin"), section.getString("snapshot-plugin"));
  }
}
