package dev.troupe.tx.site;

/**
 * Hears each change of a transaction's state. The simulation checks the README's drawings by it.
 */
@FunctionalInterface
public interface Transitions<T> {
  void moved(T from, T to);
}
