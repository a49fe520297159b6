package dev.troupe.craq;

/** A node that is not in the chain. It deletes its copy, as it would join with a new one. */
final class Removed extends Member {
  Removed(Place place) {
    super(place);
  }

  @Override
  void onEntry() {

    log.drop();
  }
}
