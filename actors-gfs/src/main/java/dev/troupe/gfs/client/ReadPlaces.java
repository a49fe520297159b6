package dev.troupe.gfs.client;

import dev.troupe.gfs.protocol.ChunkPlace;
import java.util.LinkedHashMap;
import java.util.Map;

/** Caches the locations of chunks (§2.4), and forgets those that are long unused. */
final class ReadPlaces {

  /** One chunk of a file. */
  record Chunk(long fileId, int index) {}

  /**
   * @param outdated whether the master must be asked again
   */
  private record Known(ChunkPlace place, boolean outdated) {}

  private final Map<Chunk, Known> places;

  ReadPlaces(int max) {
    this.places =
        new LinkedHashMap<>(16, 0.75f, true) {
          private static final long serialVersionUID = 1L;

          @Override
          protected boolean removeEldestEntry(Map.Entry<Chunk, Known> eldest) {
            return size() > max;
          }
        };
  }

  /** Null if it is not known. */
  ChunkPlace get(Chunk chunk) {
    Known known = places.get(chunk);
    return known == null || known.outdated() ? null : known.place();
  }

  /** Remembers a place, but for an older one that has come late. */
  void put(long fileId, ChunkPlace place) {
    Chunk chunk = new Chunk(fileId, place.index());
    Known known = places.get(chunk);
    if (known == null || replaces(place, known)) {
      places.put(chunk, new Known(place, false));
    }
  }

  /** For a place that no read waits for. A new master without reports knows less than this. */
  void putIfKnown(long fileId, ChunkPlace place) {
    if (place.lost() || !place.replicas().isEmpty()) {
      put(fileId, place);
    }
  }

  /**
   * A copy on write has a higher handle than the chunk whose place it takes (§3.4). A file may
   * leave a pack for any handle, and once it has its own chunk it never returns.
   */
  private static boolean replaces(ChunkPlace place, Known known) {
    boolean wasPacked = known.place().packed() != null;
    if (place.handle() != known.place().handle() && (wasPacked || place.packed() != null)) {
      return wasPacked;
    }
    return place.handle() == known.place().handle()
        ? known.outdated() || known.place().version() <= place.version()
        : known.place().handle() < place.handle();
  }

  void forget(Chunk chunk) {
    places.computeIfPresent(chunk, (same, known) -> new Known(known.place(), true));
  }
}
