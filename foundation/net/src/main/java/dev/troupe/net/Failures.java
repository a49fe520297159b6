package dev.troupe.net;

import java.util.concurrent.CompletionException;
import org.apache.pekko.annotation.InternalApi;

/** Finds what has failed a stage. */
@InternalApi
public final class Failures {

  private Failures() {}

  /** The failure without the {@link CompletionException}s around it; null for null. */
  public static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? cause(failure.getCause())
        : failure;
  }
}
