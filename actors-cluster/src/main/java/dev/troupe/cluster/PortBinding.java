package dev.troupe.cluster;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.BindException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.annotation.InternalApi;

/** Waits until a server listens at its port. */
@InternalApi
public final class PortBinding {

  /** A taken port is refused at once. This is for a machine that starts many nodes together. */
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private PortBinding() {}

  /**
   * The result of the binding.
   *
   * @param where the port and its setting, for the message
   * @throws BindException if the binding fails, with that failure as its cause
   * @throws IOException if it takes too long, which is not the setting's fault
   */
  public static <T> T await(CompletionStage<T> binding, String where) throws IOException {
    return await(binding, where, LIMIT);
  }

  static <T> T await(CompletionStage<T> binding, String where, Duration limit) throws IOException {
    try {
      return binding.toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      BindException failure = new BindException("cannot listen at " + where);
      failure.initCause(e.getCause());
      throw failure;
    } catch (TimeoutException e) {
      throw new IOException(
          "%s was not open after %s s: the machine may be overloaded"
              .formatted(where, limit.toSeconds()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while opening " + where);
    }
  }
}
