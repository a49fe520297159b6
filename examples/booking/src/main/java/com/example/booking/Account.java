package com.example.booking;

/** The state of one customer's account. */
record Account(long balance) implements Json {
  static final Account NEW = new Account(100);

  /** What a booking passes to an account. */
  record Payment(long amount) implements Json {}

  Account after(Payment payment) {
    if (payment.amount() > balance) {
      throw new IllegalStateException("only " + balance + " are left");
    }
    return new Account(balance - payment.amount());
  }
}
