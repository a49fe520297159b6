package dev.troupe.gfs.migration;

import dev.troupe.gfs.protocol.GfsEvent;

/** The event by which the masters of 0.3 to 0.6 note that no node of 0.2 is left. */
public record Upgraded() implements GfsEvent.Obsolete {}
