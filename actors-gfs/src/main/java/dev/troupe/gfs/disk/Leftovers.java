package dev.troupe.gfs.disk;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the files of failed replicas or copies once their disk works again. The master has never
 * heard of them, so it would not collect them.
 */
final class Leftovers {
  interface Deletion {
    void run(long handle) throws IOException;
  }

  private static final Logger LOGGER = LoggerFactory.getLogger(Leftovers.class);

  private final Set<Long> handles = new ConcurrentSkipListSet<>();
  private final Deletion deletion;

  Leftovers(Deletion deletion) {
    this.deletion = deletion;
  }

  void add(long handle) {
    handles.add(handle);
  }

  boolean isEmpty() {
    return handles.isEmpty();
  }

  /** Must come before the files' names are used again. Waits for a deletion that has begun. */
  void spare(long handle) {
    if (handles.contains(handle)) {
      synchronized (this) {
        handles.remove(handle);
      }
    }
  }

  void deleteAll() {
    handles.forEach(this::delete);
  }

  private synchronized void delete(long handle) {
    try {
      if (handles.contains(handle)) {
        deletion.run(handle);
        handles.remove(handle);
      }
    } catch (IOException failed) {
      LOGGER.debug("The files of {} stay until the next attempt", FileNames.of(handle), failed);
    }
  }
}
