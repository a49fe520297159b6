package dev.troupe.app.node.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.QueueOfferResult;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.SourceQueueWithComplete;
import org.apache.pekko.util.ByteString;

/**
 * The body of a response, for one thread that blocks. The response begins with the first byte, so
 * that an earlier failure gets a status of its own. Pekko's own OutputStream can neither fail its
 * body, nor does it notice a client that has gone.
 */
public final class ResponseStream extends OutputStream {
  private static final int WAITING_PIECES = 4;

  private final ActorSystem<?> system;
  private final Duration stallLimit;
  private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
  private SourceQueueWithComplete<ByteString> queue;

  public ResponseStream(ActorSystem<?> system, Duration stallLimit) {
    this.system = system;
    this.stallLimit = stallLimit;
  }

  public CompletionStage<HttpResponse> response() {
    return response;
  }

  private SourceQueueWithComplete<ByteString> begun() {
    if (queue == null) {
      var body =
          Source.<ByteString>queue(WAITING_PIECES, OverflowStrategy.backpressure())
              .preMaterialize(system);
      queue = body.first();
      response.complete(
          HttpResponse.create()
              .withEntity(
                  HttpEntities.createChunked(
                      ContentTypes.APPLICATION_OCTET_STREAM, body.second())));
    }
    return queue;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    try {
      QueueOfferResult result =
          begun()
              .offer(ByteString.fromArray(bytes, from, length))
              .toCompletableFuture()
              .get(stallLimit.toMillis(), TimeUnit.MILLISECONDS);
      if (!result.isEnqueued()) {
        throw new IOException("the client is gone");
      }
    } catch (ExecutionException e) {
      throw new IOException("the client is gone", e);
    } catch (TimeoutException e) {
      throw new IOException("the client has taken nothing for " + stallLimit.toSeconds() + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node is stopping");
    }
  }

  /** Answers with this, or breaks the body off if it has begun. */
  public void fail(HttpResponse instead, Exception cause) {
    if (!response.complete(instead)) {
      queue.fail(cause);
    }
  }

  @Override
  public void close() {
    begun().complete();
  }
}
