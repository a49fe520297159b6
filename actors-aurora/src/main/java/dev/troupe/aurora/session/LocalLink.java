package dev.troupe.aurora.session;

import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** The link to a session of this node. */
record LocalLink(CompletionStage<ActorRef<Session.Command>> session) implements Link {
  @Override
  public Runnable call(Call call, BooleanSupplier worthWaiting, Consumer<Outcome> replyTo) {
    Job job = new Job(call, replyTo);
    session.whenComplete(
        (actor, error) -> {
          if (error == null) {
            actor.tell(job);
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
