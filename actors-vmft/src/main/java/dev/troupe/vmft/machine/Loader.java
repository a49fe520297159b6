package dev.troupe.vmft.machine;

/** Turns a program's file into code that runs. Safe for all threads. */
public interface Loader {
  /**
   * Reads the file without compiling it.
   *
   * @throws IllegalArgumentException if it cannot run here; names the cause
   */
  void check(byte[] file);

  /**
   * Compiles the file, which may take many seconds.
   *
   * @throws IllegalArgumentException if it cannot run here; names the cause
   */
  Program load(byte[] file);
}
