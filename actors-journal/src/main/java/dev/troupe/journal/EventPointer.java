package dev.troupe.journal;

import java.nio.charset.StandardCharsets;

/** An entry of a tag's index. */
record EventPointer(String persistenceId, long sequence) {

  EventBytes encode() {
    return new EventBytes(TableKeys.number(sequence), Streams.events(persistenceId));
  }

  static EventPointer decode(byte[] bytes) {
    return new EventPointer(
        new String(bytes, Long.BYTES, bytes.length - Long.BYTES, StandardCharsets.UTF_8),
        TableKeys.number(bytes));
  }
}
