package dev.troupe.raft.role;

import dev.troupe.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/** Asks a node's members for their status once for all who follow it. */
public final class StatusFeed {

  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final ActorSystem<?> system;
  private final Function<Duration, CompletionStage<List<RaftStatus>>> status;
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
  private final AtomicBoolean started = new AtomicBoolean();

  public StatusFeed(
      ActorSystem<?> system, Function<Duration, CompletionStage<List<RaftStatus>>> status) {
    this.system = system;
    this.status = status;
  }

  public Cancellable subscribe(Consumer<List<RaftStatus>> listener) {
    if (!started.getAndSet(true)) {
      system
          .scheduler()
          .scheduleWithFixedDelay(INTERVAL, INTERVAL, this::ask, system.executionContext());
    }
    Subscription subscription = new Subscription(listener);
    subscriptions.add(subscription);
    return subscription;
  }

  private void ask() {
    // First, as a later listener may expect a group that was started after the question.
    List<Subscription> present = List.copyOf(subscriptions);
    if (present.isEmpty()) {
      return;
    }
    CompletionStage<List<RaftStatus>> answer = status.apply(INTERVAL);
    present.forEach(each -> answer.thenAccept(each.listener));
  }

  private final class Subscription implements Cancellable {
    final Consumer<List<RaftStatus>> listener;

    Subscription(Consumer<List<RaftStatus>> listener) {
      this.listener = listener;
    }

    @Override
    public boolean cancel() {
      return subscriptions.remove(this);
    }

    @Override
    public boolean isCancelled() {
      return !subscriptions.contains(this);
    }
  }
}
