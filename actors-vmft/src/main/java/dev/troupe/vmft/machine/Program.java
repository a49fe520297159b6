package dev.troupe.vmft.machine;

import java.util.List;

/** A compiled program. Safe for all threads. */
public interface Program {
  /**
   * A machine that has run nothing yet. Its state may be overwritten by that of another.
   *
   * @param arguments the program's name comes first
   * @param environment each as {@code NAME=VALUE}
   */
  Machine boot(List<String> arguments, List<String> environment);
}
