package dev.troupe.frangipani.petal;

import org.apache.pekko.annotation.InternalApi;

/**
 * How a server stands.
 *
 * @param used bytes of the blocks on it
 * @param free bytes that its disk can still take
 * @param failure why its store is closed, or why the manager makes no map; else empty
 */
@InternalApi
public record PetalStatus(State state, PetalMap map, long used, long free, String failure) {
  public static final PetalStatus STARTING =
      new PetalStatus(State.OPENING, PetalMap.NONE, 0, 0, "");

  /** The states of a server. */
  public enum State {
    /** It reads its store: at the start, and after the disk has failed. */
    OPENING,
    /** No map names it yet. */
    REGISTERING,
    /** It still copies some of its partitions, and serves the others. */
    CATCHING_UP,
    SERVING
  }
}
