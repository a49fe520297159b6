package dev.troupe.journal.plugin;

import dev.troupe.journal.JournalException;
import dev.troupe.journal.query.Gaps;
import dev.troupe.journal.query.Stages;
import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.StreamReader;
import dev.troupe.journal.stream.Streams;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.pattern.AskTimeoutException;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.PersistentRepr;

/**
 * One recovery's events on their way to the actor, at most two pages ahead of it.
 *
 * <p>Pekko 1.7 has no back-pressure for a replay. But every actor answers {@link Identify} in the
 * order of its mailbox, so the answer shows that it has handled the events that were sent before.
 *
 * <p>Pekko sends the rest of a replay to an actor that has restarted meanwhile. Without Troupe's
 * snapshot store the journal fails the new recovery instead, but it can miss a replay that is just
 * ending.
 */
final class Replay {
  /** An actor that stops with the question in its mailbox answers only the next one. */
  private static final Duration ASK_AGAIN = Duration.ofSeconds(10);

  /** What all replays of a journal share. */
  record Source(StreamReader reader, EventCodec codec, int batch, Executor executor) {}

  private final Source source;
  private final String persistenceId;
  private final long to;
  private final List<ActorRef> receivers;
  private final Consumer<PersistentRepr> callback;
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private CompletionStage<Void> lastPageHandled = CompletableFuture.completedFuture(null);

  /** Events pass the mailboxes of {@code receivers} in this order. */
  Replay(
      Source source,
      String persistenceId,
      long to,
      List<ActorRef> receivers,
      Consumer<PersistentRepr> callback) {
    this.source = source;
    this.persistenceId = persistenceId;
    this.to = to;
    this.receivers = receivers;
    this.callback = callback;
  }

  CompletionStage<Void> run(long from, long most) {
    if (most <= 0) {
      done.complete(null);
    } else {
      read(from, most, lastPageHandled);
    }
    return done;
  }

  private void read(long from, long left, CompletionStage<Void> after) {
    int most = (int) Math.min(left, source.batch());
    after
        .thenCompose(room -> source.reader().read(Streams.events(persistenceId), from, to, most))
        .thenAcceptAsync(page -> send(page, from, left), source.executor())
        .exceptionally(this::end);
  }

  private void send(StreamReader.Page page, long from, long left) {
    Gaps.check(persistenceId, from, to, page);
    page.entries().forEach(event -> callback.accept(source.codec().decode(persistenceId, event)));
    if (!page.entries().isEmpty() && page.last() < to && page.entries().size() < left) {
      CompletionStage<Void> before = lastPageHandled;
      lastPageHandled = allHandled();
      read(page.last() + 1, left - page.entries().size(), before);
    } else {
      end(null);
    }
  }

  private Void end(Throwable failure) {
    if (failure == null) {
      done.complete(null);
    } else {
      done.completeExceptionally(failure);
    }
    return null;
  }

  private CompletionStage<Void> allHandled() {
    CompletionStage<Void> handled = CompletableFuture.completedFuture(null);
    for (ActorRef receiver : receivers) {
      handled = handled.thenCompose(passed -> handledBy(receiver));
    }
    return handled;
  }

  private CompletionStage<Void> handledBy(ActorRef receiver) {
    // Without an executor Pekko's stage takes the default one: with two processors a new thread.
    return Patterns.ask(receiver, new Identify(persistenceId), ASK_AGAIN)
        .thenAcceptAsync(
            answer -> {
              if (((ActorIdentity) answer).getActorRef().isEmpty()) {
                throw new JournalException(persistenceId + " has stopped during its recovery");
              }
            },
            source.executor())
        .exceptionallyCompose(
            failure ->
                Stages.cause(failure) instanceof AskTimeoutException && !receiver.isTerminated()
                    ? handledBy(receiver)
                    : CompletableFuture.failedFuture(failure));
  }
}
