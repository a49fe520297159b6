package dev.troupe.bench.result;

/** A system that is measured, as reports speak of it. */
public interface Measured {

  /** As on the command line and in reports. */
  String name();

  /** Which release of it. */
  String version();

  /** What a reader must know of how it is set up, in a line. */
  String setup();

  /**
   * False if a leader answers a read without asking a majority or holding a lease. Such reads are
   * measured, and not compared.
   */
  default boolean linearizableReads() {
    return true;
  }

  /** How its processes reach each other; for a single server, how its clients reach it. */
  default Transport transport() {
    return Transport.tcp(false);
  }

  /** True if it is ours: what reports say of the others is how many times as many ours does. */
  default boolean ours() {
    return false;
  }
}
