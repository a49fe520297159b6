package dev.troupe.replicated;

import com.typesafe.config.Config;
import dev.troupe.journal.plugin.StreamJournal;

/**
 * The journal plugin {@code troupe.replicated.journal}: an event is acknowledged when a majority of
 * the group has it on disk. A persistence id has a single writer: see {@link
 * WriterFencedException}.
 */
public final class RaftJournal extends StreamJournal {
  /** The plugin's id. */
  public static final String IDENTIFIER = "troupe.replicated.journal";

  /** Started by Pekko, with the plugin's section. */
  public RaftJournal(Config config) {
    super(config, GroupStreams::new);
  }
}
