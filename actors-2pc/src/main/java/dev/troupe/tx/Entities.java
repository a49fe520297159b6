package dev.troupe.tx;

import dev.troupe.tx.client.Attempt;
import dev.troupe.tx.entity.EntityKey;
import dev.troupe.tx.protocol.EntityOrder;
import dev.troupe.tx.protocol.Payload;
import dev.troupe.tx.site.Indexes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;

/**
 * The entities of one type, as resources of transactions; {@link ShardedEntities} starts them. Any
 * string is an id. A transaction locks each entity that it uses, until it ends. Any thread may
 * call.
 *
 * @param <S> an entity's state
 * @param <C> what a transaction passes to an entity
 */
public final class Entities<S, C> {
  private final Serialization serialization;
  private final String type;
  private final Function<String, S> initial;
  private final BiFunction<S, C, S> rule;
  private final Supplier<Optional<String>> objection;
  private final ActorSystem<?> system;
  private final Supplier<Transactions> client;
  private final Map<String, EntityTimer> timers = new ConcurrentHashMap<>();

  /**
   * @param client runs the transactions of timers and lists
   * @param objection says why no entity may be used at the moment
   */
  @InternalApi
  public Entities(
      ActorSystem<?> system,
      String type,
      Function<String, S> initial,
      BiFunction<S, C, S> rule,
      Supplier<Transactions> client,
      Supplier<Optional<String>> objection) {
    this.system = system;
    this.client = client;
    this.objection = objection;
    this.serialization = SerializationExtension.get(system);
    this.type = Site.ofEntity(type, "").name(); // which checks it
    this.initial = Objects.requireNonNull(initial);
    this.rule = Objects.requireNonNull(rule);
  }

  /**
   * The entity's state, with the transaction's own changes; its first state if it does not exist.
   */
  public CompletionStage<S> read(Transaction transaction, String entityId) {
    return step(transaction, entityId, null);
  }

  /**
   * Passes a change to the entity, where it lasts if the transaction commits. Changes of one entity
   * apply in the order of the calls. If the entity refuses, the stage fails with {@link
   * TxException.Reason#REFUSED}, and so does the transaction, whatever its body does. {@link
   * TxException#refusal} then has what the rule has thrown.
   *
   * @return the state after the change
   * @throws IllegalArgumentException if the change has no serializer, or does not survive it
   */
  public CompletionStage<S> change(Transaction transaction, String entityId, C change) {
    return step(transaction, entityId, Payload.of(serialization, Objects.requireNonNull(change)));
  }

  /** Reads in a blocking body. */
  public S read(BlockingTransaction transaction, String entityId) {
    return transaction.await(tx -> read(tx, entityId));
  }

  /** Changes the entity in a blocking body, and returns its next state. A refusal is thrown. */
  public S change(BlockingTransaction transaction, String entityId, C change) {
    return transaction.await(tx -> change(tx, entityId, change));
  }

  /** Tells whether the entity exists, as it does from its first change until its deletion. */
  public CompletionStage<Boolean> exists(Transaction transaction, String entityId) {
    return order(transaction, entityId, EntityOrder.EXISTS);
  }

  /** Tells that in a blocking body. */
  public boolean exists(BlockingTransaction transaction, String entityId) {
    return transaction.await(tx -> exists(tx, entityId));
  }

  /**
   * Deletes the entity with its timers, if the transaction commits. A later change begins with the
   * first state again.
   *
   * @return whether the entity existed
   */
  public CompletionStage<Boolean> delete(Transaction transaction, String entityId) {
    return order(transaction, entityId, EntityOrder.DELETE);
  }

  /** Deletes in a blocking body. */
  public boolean delete(BlockingTransaction transaction, String entityId) {
    return transaction.await(tx -> delete(tx, entityId));
  }

  /**
   * A page of the ids of the entities that exist, in no order that you can rely on. The pages are
   * no snapshot: an id is in just one of them if its entity exists from the first call to the last.
   * A page may have fewer ids than the limit, or none, and yet have a next one.
   *
   * @param from empty for the first page, and else the {@link Page#next} of the page before
   */
  public CompletionStage<Page<List<String>>> ids(String from, int limit) {
    return new EntityListing(this, type, client.get()).page(from, limit);
  }

  /** The committed changes of these entities. */
  public Feed<S> feed() {
    return new Feed<>(
        system,
        indexes(),
        Feed.ofEntities(type),
        change -> change.state() == null ? null : open(change.state()));
  }

  /**
   * Names a timer that each of these entities can have, and says what happens when it is due. Call
   * it at the start of every member. A further call with the same code returns the same timer.
   *
   * @param name 1 to 48 letters, digits, '-' and '_'; the journal has the timers under it
   * @throws IllegalArgumentException if this member has named the timer with other code
   */
  public EntityTimer timer(String name, EntityTimer.Body body) {
    EntityTimer timer =
        timers.computeIfAbsent(
            name, first -> EntityTimer.start(system, this, type, name, body, client.get()));
    timer.requireSame(body);
    return timer;
  }

  @InternalApi
  public Indexes indexes() {
    return client.get().indexes();
  }

  /** Tells whether the order has found what it is about. */
  CompletionStage<Boolean> order(Transaction transaction, String entityId, EntityOrder order) {
    return order(transaction, EntityKey.of(entityId), entityId, order);
  }

  CompletionStage<Boolean> order(
      Transaction transaction, String key, String entityId, EntityOrder order) {
    Attempt attempt = attemptOf(transaction);
    var unused =
        indexes()
            .require(order.timer() != null ? "a timer" : order.writes(false) ? "delete" : "exists");
    return attempt.including(attempt.order(Site.ofEntity(type, key), entityId, order));
  }

  private CompletionStage<S> step(Transaction transaction, String entityId, Payload change) {
    Attempt attempt = attemptOf(transaction);
    Site entity = Site.ofEntity(type, EntityKey.of(entityId));
    return attempt.including(attempt.change(new EntityStep<>(this, entity, entityId, change)));
  }

  private Attempt attemptOf(Transaction transaction) {
    if (!(transaction instanceof Attempt attempt)) {
      throw new IllegalArgumentException("not the Transaction that `run` has given to the body");
    }
    Optional<String> why = objection.get();
    if (why.isPresent()) {
      throw TxException.refused(why.get(), null);
    }
    return attempt;
  }

  /** The state is null before its first commit, and the change for a read. */
  @InternalApi
  public Payload after(String entityId, Payload state, Payload change) {
    return state != null && change == null ? state : write(next(entityId, state, change));
  }

  S next(String entityId, Payload state, Payload change) {
    S before = state == null ? firstState(entityId) : open(state);
    return change == null ? before : rule.apply(before, change.open(serialization));
  }

  S open(Payload state) {
    return state.open(serialization);
  }

  /** A copy, since the rule may change a shared object. A mere "none yet" needs no serializer. */
  private S firstState(String entityId) {
    S first = initial.apply(entityId);
    try {
      return first == null ? null : write(first).open(serialization);
    } catch (IllegalArgumentException | IllegalStateException notSerializable) {
      return first;
    }
  }

  private Payload write(S state) {
    return Payload.of(serialization, Objects.requireNonNull(state, "a state is null"));
  }
}
