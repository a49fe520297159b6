package dev.troupe.kryo;

import org.apache.pekko.annotation.InternalApi;

/** A mistake in the table of classes, found at start: the message names both sides of it. */
@InternalApi
public final class KryoTableException extends IllegalStateException {

  public KryoTableException(String message) {
    super(message);
  }

  public KryoTableException(String message, Throwable cause) {
    super(message, cause);
  }
}
