package dev.troupe.gfs.s3.body;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.s3.wire.S3Error;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.util.ByteString;

/** Reads the bodies that must be held whole. Long ones share one budget of memory. */
public final class Documents {

  /** Enough for 10,000 parts with their checksums. */
  private static final int MAX_BYTES = 3 << 20;

  private static final int SHARED_BYTES = 4 << 20;

  /** Each request has so much for itself, so stalled clients cannot hold up the usual ones. */
  private static final int OWN_BYTES = 32 << 10;

  private final Semaphore shared = new Semaphore(SHARED_BYTES);
  private final ActorSystem<?> system;

  public Documents(ActorSystem<?> system) {
    this.system = system;
  }

  /** Hands the verified body to its user, and counts its memory until that is done. */
  public <T> CompletionStage<T> read(
      Payload payload, HttpEntity body, Function<ByteString, CompletionStage<T>> user) {
    ByteArrayOutputStream held = new ByteArrayOutputStream();
    return completedFuture(payload.data(body))
        .thenCompose(data -> data.runForeach(bytes -> add(held, bytes), system))
        .thenRun(payload::finish)
        .thenCompose(verified -> user.apply(ByteString.fromArrayUnsafe(held.toByteArray())))
        .whenComplete((result, failure) -> shared.release(share(held.size())));
  }

  private void add(ByteArrayOutputStream held, ByteString bytes) {
    int size = held.size() + bytes.size();
    if (size > MAX_BYTES) {
      throw S3Error.MESSAGE_TOO_LONG.because("this body may have " + MAX_BYTES + " bytes");
    } else if (!shared.tryAcquire(share(size) - share(held.size()))) {
      throw S3Error.SLOW_DOWN.because("this node holds too many long requests; try again");
    }
    held.writeBytes(bytes.toArray());
  }

  private static int share(int size) {
    return Math.max(0, size - OWN_BYTES);
  }
}
