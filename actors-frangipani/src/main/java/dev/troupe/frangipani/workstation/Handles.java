package dev.troupe.frangipani.workstation;

/** A mount as its open files know it. */
public interface Handles {

  /** Draws a number that nothing open at this mount has had. */
  long nextHandle();
}
