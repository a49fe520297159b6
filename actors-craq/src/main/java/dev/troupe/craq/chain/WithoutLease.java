package dev.troupe.craq.chain;

/** A member that the manager may have removed, or is about to. It keeps its copy, and waits. */
final class WithoutLease extends Member {
  WithoutLease(Place place) {
    super(place);
  }
}
