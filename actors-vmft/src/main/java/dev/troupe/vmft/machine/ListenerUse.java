package dev.troupe.vmft.machine;

import org.apache.pekko.annotation.InternalApi;

/** A guest's use of its listener. Only the status depends on it, so the copies may disagree. */
@InternalApi
public enum ListenerUse {
  /** The guest has not waited for anything yet. */
  UNKNOWN,
  /** It has asked for a client. */
  USED,
  /** It has waited, but never for a client. */
  IGNORED
}
