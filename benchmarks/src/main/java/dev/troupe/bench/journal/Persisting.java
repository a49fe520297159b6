package dev.troupe.bench.journal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.HdrHistogram.Histogram;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** Persists one event after the other until it has so many, tells how many it has, and stops. */
final class Persisting extends EventSourcedBehavior<String, byte[], Long> {
  static final int EVENT_BYTES = 256;

  private final ActorRef<String> self;
  private final long wanted;
  private final Histogram latencies;
  private final CompletableFuture<Long> done;

  private Persisting(
      ActorRef<String> self,
      String id,
      long wanted,
      Histogram latencies,
      CompletableFuture<Long> done) {
    super(PersistenceId.ofUniqueId(id));
    this.self = self;
    this.wanted = wanted;
    this.latencies = latencies;
    this.done = done;
  }

  static CompletableFuture<Long> start(
      ActorSystem<?> system, String id, long wanted, Histogram latencies) {
    CompletableFuture<Long> done = new CompletableFuture<>();
    Behavior<String> actor =
        Behaviors.setup(context -> new Persisting(context.getSelf(), id, wanted, latencies, done));
    system.systemActorOf(actor, id + "-to-" + wanted, Props.empty()).tell("next");
    return done;
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<String, byte[], Long> commandHandler() {
    return (count, next) -> {
      if (count >= wanted) {
        return Effect().stop();
      }
      long began = System.nanoTime();
      byte[] event = new byte[EVENT_BYTES];
      ThreadLocalRandom.current().nextBytes(event);
      return Effect()
          .persist(event)
          .thenRun(
              () -> {
                latencies.recordValue((System.nanoTime() - began) / 1_000);
                self.tell(next);
              });
    };
  }

  @Override
  public EventHandler<Long, byte[]> eventHandler() {
    return (count, event) -> count + 1;
  }

  @Override
  public SignalHandler<Long> signalHandler() {
    return newSignalHandlerBuilder().onSignal(PostStop.instance(), done::complete).build();
  }
}
