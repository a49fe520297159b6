package dev.troupe.journal.query;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** Between Java's futures and those that Pekko's plugins return. */
public final class Stages {
  private Stages() {}

  /** Fails with the journal's own exception, so that an actor can tell it by its type. */
  public static <T> Future<T> toScala(CompletionStage<T> stage) {
    return FutureConverters.asScala(unwrapped(stage));
  }

  public static <T> CompletionStage<T> unwrapped(CompletionStage<T> stage) {
    CompletableFuture<T> plain = new CompletableFuture<>();
    stage.whenComplete(
        (value, failure) -> {
          if (failure == null) {
            plain.complete(value);
          } else {
            plain.completeExceptionally(cause(failure));
          }
        });
    return plain;
  }

  /** A failure without the wrapping that a dependent stage gives it. */
  public static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
