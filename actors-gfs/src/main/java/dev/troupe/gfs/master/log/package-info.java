/** Reads the operation log, and writes its checkpoints (§2.6.3). Begin at {@code Standby}. */
package dev.troupe.gfs.master.log;
