package dev.troupe.frangipani.lock;

import java.util.List;

/**
 * How the lock server stands.
 *
 * @param recovering it grants nothing until each earlier lease has reported, or its log is replayed
 * @param unrecovered expired leases whose logs wait for a workstation
 * @param lostChanges for each mounted workstation that could not keep changes, where they are
 * @param lostPaths the number of paths with such changes
 */
public record LockStatus(
    boolean recovering,
    int workstations,
    int unrecovered,
    int locks,
    List<String> lostChanges,
    int lostPaths) {
  public static final LockStatus STARTING = new LockStatus(true, 0, 0, 0, List.of(), 0);
}
