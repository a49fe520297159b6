package dev.troupe.testkit.sim;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Multiplies the first message of each class that reaches one of a node's addressees in time. */
final class Flood {
  private final List<String> addressees;
  private final int copies;
  private final long untilNanos;
  private final Set<List<String>> multiplied = new HashSet<>();

  Flood(List<String> addressees, int copies, long untilNanos) {
    this.addressees = addressees;
    this.copies = copies;
    this.untilNanos = untilNanos;
  }

  /** How often the parcel is delivered. */
  int deliveries(Parcel parcel, long now) {
    boolean hit =
        now < untilNanos
            && addressees.contains(parcel.addressee())
            && multiplied.add(List.of(parcel.addressee(), parcel.type()));
    return hit ? copies : 1;
  }
}
