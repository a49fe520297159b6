package dev.troupe.app.migration;

import com.typesafe.config.ConfigException;
import dev.troupe.app.spec.Pinning;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.gfs.master.log.OperationLog;
import dev.troupe.journal.TroupeJournal;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Up to 0.6 a folder did not note a node that a setting named, but its journal shows the master.
 */
public final class UnnotedPin {
  private UnnotedPin() {}

  /** For a folder whose masters have never been replicated. */
  public static void requireSetting(ActorSystem<?> system, String node, Path data) {
    String role = ServiceSpecs.mastersRole();
    String key = Pinning.SETTINGS.get(role);
    if (system.settings().config().getString(key).equals("auto")
        && !Files.exists(Pinning.homeFile(data, role))
        && TroupeJournal.get(system).hasEvents(OperationLog.EVENTS)) {
      throw new ConfigException.Generic(
          "%s has the journal of pinned masters, and others would know no file: set %s = %s on all nodes, and delete their files masters.founders"
              .formatted(data, key, node));
    }
  }
}
