package dev.troupe.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import scala.Option;

/** A classic persistent actor whose state is the list of its events, with blocking calls. */
public final class Diary {
  private final ActorRef actor;
  private final CompletableFuture<List<Object>> recovered = new CompletableFuture<>();

  private record Order(Consumer<Actor> work, CompletableFuture<Object> done) {}

  public Diary(ActorSystem system, String id) {
    actor = system.actorOf(Props.create(Actor.class, () -> new Actor(id, recovered)));
  }

  /** The state with which it started; throws why it could not. */
  public List<Object> recovered() {
    return TestStores.await(recovered);
  }

  /** One {@code persist} for each; rejected ones are left out. */
  public Diary add(Object... events) {
    return await(
        diary -> {
          for (Object event : events) {
            diary.persist(event, diary.state::add);
          }
          diary.defer("done", done -> diary.waiting.complete(done));
        });
  }

  public CompletableFuture<Object> beginSnapshot() {
    return order(diary -> diary.saveSnapshot(new ArrayList<>(diary.state)));
  }

  public Diary snapshot() {
    TestStores.await(beginSnapshot());
    return this;
  }

  public Diary deleteEvents(long to) {
    return await(diary -> diary.deleteMessages(to));
  }

  public Diary deleteSnapshots(long to) {
    return await(
        diary -> diary.deleteSnapshots(SnapshotSelectionCriteria.create(to, Long.MAX_VALUE)));
  }

  public void stop() {
    order(diary -> diary.getContext().stop(actor));
  }

  private Diary await(Consumer<Actor> work) {
    TestStores.await(order(work));
    return this;
  }

  private CompletableFuture<Object> order(Consumer<Actor> work) {
    Order order = new Order(work, new CompletableFuture<>());
    actor.tell(order, ActorRef.noSender());
    return order.done();
  }

  private static final class Actor extends AbstractPersistentActor {
    private final String id;
    private final CompletableFuture<List<Object>> recovered;
    private final List<Object> state = new ArrayList<>();
    private CompletableFuture<Object> waiting;

    Actor(String id, CompletableFuture<List<Object>> recovered) {
      this.id = id;
      this.recovered = recovered;
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public AbstractPersistentActor.Receive createReceiveRecover() {
      return receiveBuilder()
          .match(SnapshotOffer.class, offer -> state.addAll((List<?>) offer.snapshot()))
          .match(
              org.apache.pekko.persistence.RecoveryCompleted.class,
              done -> recovered.complete(List.copyOf(state)))
          .matchAny(state::add)
          .build();
    }

    @Override
    public AbstractPersistentActor.Receive createReceive() {
      return receiveBuilder()
          .match(
              Order.class,
              order -> {
                waiting = order.done();
                order.work().accept(this);
              })
          .match(SaveSnapshotFailure.class, failed -> waiting.completeExceptionally(failed.cause()))
          .match(
              DeleteMessagesFailure.class, failed -> waiting.completeExceptionally(failed.cause()))
          .match(
              DeleteSnapshotsFailure.class, failed -> waiting.completeExceptionally(failed.cause()))
          .matchAny(success -> waiting.complete(success))
          .build();
    }

    @Override
    public void onRecoveryFailure(Throwable cause, Option<Object> event) {
      recovered.completeExceptionally(cause);
    }

    @Override
    public void onPersistFailure(Throwable cause, Object event, long sequence) {
      waiting.completeExceptionally(cause);
    }
  }
}
