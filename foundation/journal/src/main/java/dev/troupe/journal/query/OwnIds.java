package dev.troupe.journal.query;

import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.journal.stream.StreamReader;
import dev.troupe.journal.stream.Streams;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;

/**
 * Recognizes the persistence ids under which Troupe's systems write beside an application's actors.
 * An application may have chosen such a name too, so the class of an event has the last word.
 */
record OwnIds(StreamReader reader, EventCodec codec, Executor decoding) {
  private static final Pattern NAMES =
      Pattern.compile(
          "raft-[\\w-]+\\|.+|gfs-master|mapreduce-(registry|history|coordinator-.+)"
              + "|frangipani-locks|petal-manager|craq-(manager|members)"
              + "|aurora-(manager|segment-.+)|vm-arbiter|tx-coordinator");

  static boolean isOwn(String persistenceId, Object event) {
    return event.getClass().getName().startsWith("dev.troupe.")
        && NAMES.matcher(persistenceId).matches();
  }

  /** Reads only for an id with one of the names. A log may have no events behind its snapshot. */
  CompletionStage<Boolean> contains(String persistenceId) {
    if (!NAMES.matcher(persistenceId).matches()) {
      return CompletableFuture.completedFuture(false);
    }
    return reader
        .read(Streams.events(persistenceId), 1, Long.MAX_VALUE, 1)
        .thenApplyAsync(
            page -> page.entries().stream().allMatch(event -> holdsOwn(persistenceId, event)),
            decoding);
  }

  private boolean holdsOwn(String persistenceId, StoredEvent stored) {
    try {
      return isOwn(persistenceId, codec.decode(persistenceId, stored).payload());
    } catch (RuntimeException unreadable) { // a list of ids needs no serializer of the application
      return false;
    }
  }
}
