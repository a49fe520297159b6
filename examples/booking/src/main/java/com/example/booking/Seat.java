package com.example.booking;

/** The state of one seat. */
record Seat(String customer) implements Json {
  static final Seat FREE = new Seat("");

  /** What a booking passes to a seat. */
  record Reservation(String customer) implements Json {}

  Seat after(Reservation reservation) {
    if (!equals(FREE)) {
      throw new IllegalStateException("it is taken by " + customer);
    }
    return new Seat(reservation.customer());
  }
}
