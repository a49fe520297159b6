package dev.troupe.frangipani;

/** A mount as its open files know it. */
interface Handles {

  /** Draws a number that nothing open at this mount has had. */
  long nextHandle();
}
