package dev.troupe.replicated;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.util.Set;

/** Checks that Pekko's default journal and snapshot store fit, if one of them is the group's. */
final class JournalChoice {
  private static final String JOURNAL = "pekko.persistence.journal.plugin";
  private static final String SNAPSHOTS = "pekko.persistence.snapshot-store.plugin";
  private static final String REPLICATED_SNAPSHOTS = "troupe.replicated.snapshot-store";

  private static final Set<String> ON_ONE_NODE =
      Set.of(
          "troupe.journal",
          "troupe.snapshot-store",
          "pekko.persistence.journal.leveldb",
          "pekko.persistence.snapshot-store.local");

  private JournalChoice() {}

  static boolean isReplicated(Config config) {
    return config.getString(JOURNAL).equals(RaftJournal.IDENTIFIER);
  }

  static void check(Config config) {
    String journal = config.getString(JOURNAL);
    String snapshots = config.getString(SNAPSHOTS);
    if (isReplicated(config) && ON_ONE_NODE.contains(snapshots)) {
      throw new ConfigException.BadValue(
          config.getValue(SNAPSHOTS).origin(),
          SNAPSHOTS,
          "%s keeps snapshots on one node, so an actor that moves would miss its deleted events: take %s"
              .formatted(snapshots, REPLICATED_SNAPSHOTS));
    } else if (snapshots.equals(REPLICATED_SNAPSHOTS) && ON_ONE_NODE.contains(journal)) {
      throw new ConfigException.BadValue(
          config.getValue(JOURNAL).origin(),
          JOURNAL,
          "%s keeps each node's own events, but all nodes share the snapshots: set %s to a local store too"
              .formatted(journal, SNAPSHOTS));
    }
  }
}
