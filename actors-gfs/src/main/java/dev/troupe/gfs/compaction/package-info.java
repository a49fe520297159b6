/** The compactor, which runs beside the master and copies files with a client of its own. */
package dev.troupe.gfs.compaction;
