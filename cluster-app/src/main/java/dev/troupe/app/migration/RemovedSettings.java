package dev.troupe.app.migration;

import com.typesafe.config.Config;
import java.util.List;

/** The settings that are gone. A node's file may still have them, and an unknown key stops it. */
public final class RemovedSettings {

  /** All of these were known up to release 0.6. */
  private static final List<String> KEYS = List.of("troupe.gfs.master.upgraded");

  private RemovedSettings() {}

  /** The written settings without them. */
  public static Config dropFrom(Config written) {
    Config rest = written;
    for (String key : KEYS) {
      rest = rest.withoutPath(key);
    }
    return rest;
  }
}
