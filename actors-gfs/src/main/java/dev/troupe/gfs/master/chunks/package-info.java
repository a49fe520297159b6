/**
 * Places, leases, repairs and collects the replicas of chunks (§3.1, §4.2 to §4.5). {@code
 * NewVersion} explains why no acknowledged byte is lost.
 */
package dev.troupe.gfs.master.chunks;
