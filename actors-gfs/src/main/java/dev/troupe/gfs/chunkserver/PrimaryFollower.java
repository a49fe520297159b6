package dev.troupe.gfs.chunkserver;

import dev.troupe.net.Address;

/** Tracks one secondary's progress at the primary. */
final class PrimaryFollower {
  final Address address;

  /** All mutations up to this one are on its disk. */
  long applied;

  /** Since when it owes an answer; said anew with each answer that brings it forward. */
  long owesSince;

  /** When it was last sent something. */
  long sentAt;

  PrimaryFollower(Address address) {
    this.address = address;
  }
}
