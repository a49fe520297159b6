package dev.troupe.tx;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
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

  Entities(
      ActorSystem<?> system, String type, Function<String, S> initial, BiFunction<S, C, S> rule) {
    this(system, type, initial, rule, Optional::empty);
  }

  /**
   * @param objection says why no entity may be used at the moment
   */
  Entities(
      ActorSystem<?> system,
      String type,
      Function<String, S> initial,
      BiFunction<S, C, S> rule,
      Supplier<Optional<String>> objection) {
    this.objection = objection;
    this.serialization = SerializationExtension.get(system);
    this.type = Site.ofEntity(type, "").name(); // which checks it
    this.initial = Objects.requireNonNull(initial);
    this.rule = Objects.requireNonNull(rule);
  }

  /** The entity's state, with the transaction's own changes. */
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

  private CompletionStage<S> step(Transaction transaction, String entityId, Payload change) {
    if (!(transaction instanceof Attempt attempt)) {
      throw new IllegalArgumentException("not the Transaction that `run` has given to the body");
    }
    Optional<String> why = objection.get();
    if (why.isPresent()) {
      throw TxException.refused(why.get(), null);
    }
    Site entity = Site.ofEntity(type, EntityKey.of(entityId));
    return attempt.including(attempt.change(new EntityStep<>(this, entity, entityId, change)));
  }

  /** The state is null before its first commit, and the change for a read. */
  Payload after(String entityId, Payload state, Payload change) {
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
