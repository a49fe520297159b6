package dev.troupe.vmft.machine;

/** A guest's use of its listener. Only the status depends on it, so the copies may disagree. */
public enum ListenerUse {
  /** The guest has not waited for anything yet. */
  UNKNOWN,
  /** It has asked for a client. */
  USED,
  /** It has waited, but never for a client. */
  IGNORED
}
