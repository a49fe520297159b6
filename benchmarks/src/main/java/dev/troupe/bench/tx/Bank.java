package dev.troupe.bench.tx;

import java.util.List;

/** Accounts on two sides, which commit separately. All begin with 0. */
interface Bank {
  int ACCOUNTS = 10_000;

  /** One client's connections. */
  interface Teller {
    /** Moves 1 from an account of the first side to one of the second. */
    void transfer(int from, int to) throws Exception;

    default void close() throws Exception {}
  }

  Teller teller(int number) throws Exception;

  /** Of the side 0 or 1. */
  long total(int side) throws Exception;

  /** Beside this JVM. */
  default List<ProcessHandle> processes() {
    return List.of();
  }
}
