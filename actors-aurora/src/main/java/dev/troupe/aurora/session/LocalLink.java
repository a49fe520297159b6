package dev.troupe.aurora.session;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** The link to a session of this node. */
final class LocalLink implements Link {
  private final CompletionStage<ActorRef<Session.Command>> session;
  private final AtomicLong calls = new AtomicLong();
  private final AtomicLong told = new AtomicLong();

  LocalLink(CompletionStage<ActorRef<Session.Command>> session) {
    this.session = session;
  }

  @Override
  public Runnable call(Call call, BooleanSupplier worthWaiting, Consumer<Outcome> replyTo) {
    long number = calls.incrementAndGet();
    Job job = new Job(call, replyTo, () -> told.get() > number);
    session.whenComplete(
        (actor, error) -> {
          if (error == null) {
            actor.tell(job);
            told.incrementAndGet();
          } else {
            replyTo.accept(new Outcome.Lost(error.getMessage(), false));
          }
        });
    return () -> {
      job.cancelled = true;
      tell(Session.Signal.CHECK);
    };
  }

  @Override
  public void close() {
    tell(Session.Signal.CLOSE);
  }

  void tell(Session.Signal signal) {
    session.thenAccept(actor -> actor.tell(signal));
  }
}
