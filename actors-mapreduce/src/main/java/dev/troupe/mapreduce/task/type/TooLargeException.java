package dev.troupe.mapreduce.task.type;

import java.util.Locale;

/** A key or value has more bytes than the job allows. */
public final class TooLargeException extends RuntimeException {

  private static final long serialVersionUID = 1;

  TooLargeException(int max) {
    super(
        String.format(
            Locale.ROOT,
            "a key or value has more than %,d bytes, the most that -D record.max-bytes allows",
            max));
  }
}
