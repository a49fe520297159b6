package dev.troupe.tx;

/**
 * Hears each change of a transaction's state. The simulation checks the README's drawings by it.
 */
@FunctionalInterface
interface Transitions<T> {
  void moved(T from, T to);
}
