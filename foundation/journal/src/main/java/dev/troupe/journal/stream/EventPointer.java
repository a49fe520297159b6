package dev.troupe.journal.stream;

import java.nio.charset.StandardCharsets;

/** An entry of a tag's index. */
public record EventPointer(String persistenceId, long sequence) {

  public EventBytes encode() {
    return new EventBytes(TableKeys.number(sequence), Streams.events(persistenceId));
  }

  /** The event that an entry points to; the entry's number is its offset. */
  public static EventRun runOf(StoredEvent entry) {
    byte[] bytes = entry.bytes();
    long sequence = TableKeys.number(bytes);
    String id = new String(bytes, Long.BYTES, bytes.length - Long.BYTES, StandardCharsets.UTF_8);
    return new EventRun(id, sequence, sequence, entry.sequence() - sequence);
  }
}
