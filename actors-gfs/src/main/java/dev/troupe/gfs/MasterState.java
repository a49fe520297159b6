package dev.troupe.gfs;

import dev.troupe.gfs.master.metadata.Metadata;

/** The state of the master's actor. The released signatures of {@link Master} name this type. */
record MasterState(Metadata metadata) {}
