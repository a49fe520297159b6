package dev.troupe.tx;

import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.troupe.tx.entity.EntityIndexRules;
import dev.troupe.tx.protocol.EntityOrder;
import dev.troupe.tx.protocol.EntityOrder.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A timer that each entity of a type can have; {@link Entities#timer} names it. It is set and
 * cancelled in a transaction, and commits with that. When it is due, one transaction takes it away
 * and runs its body, so that takes effect exactly once. Any thread may call.
 */
public final class EntityTimer {
  private static final Logger LOG = LoggerFactory.getLogger(EntityTimer.class);
  private static final Instant LATEST = Instant.ofEpochMilli(Long.MAX_VALUE);

  /** The body of a timer that is due. Like any body, it runs once for each attempt. */
  @FunctionalInterface
  public interface Body {
    /** If it throws, the timer is due again after a pause that doubles from a second to an hour. */
    void run(BlockingTransaction transaction, String entityId) throws Exception;
  }

  private final Entities<?, ?> entities;
  private final String type;
  private final String name;
  private final Transactions client;
  private final Body body;

  private EntityTimer(
      Entities<?, ?> entities, String type, String name, Body body, Transactions client) {
    this.entities = entities;
    this.type = type;
    this.name = name;
    this.body = Objects.requireNonNull(body);
    this.client = client;
  }

  static EntityTimer start(
      ActorSystem<?> system,
      Entities<?, ?> entities,
      String type,
      String name,
      Body body,
      Transactions client) {
    if (!Site.NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a timer has a name of 1 to 48 letters, digits, '-' and '_', unlike '" + name + "'");
    }
    EntityTimer timer = new EntityTimer(entities, type, name, body, client);
    system.systemActorOf(
        TimerPoller.create(timer, client), "tx-timer." + type + "." + name, Props.empty());
    return timer;
  }

  void requireSame(Body other) {
    if (!other.getClass().equals(body.getClass())) {
      throw new IllegalArgumentException(
          "the timer '%s' of the entities '%s' has another body: name it once, and keep the result"
              .formatted(name, type));
    }
  }

  /** Sets the entity's timer to a time of day, in the place of the one that it had. */
  public CompletionStage<Void> set(Transaction transaction, String entityId, Instant due) {
    long millis =
        due.isAfter(LATEST)
            ? Long.MAX_VALUE
            : due.isAfter(now()) ? due.plusNanos(999_999).toEpochMilli() : now().toEpochMilli();
    return entities
        .order(transaction, entityId, new EntityOrder(Kind.SET, name, millis))
        .thenRun(() -> {});
  }

  /** Sets it to so long from now. */
  public CompletionStage<Void> set(Transaction transaction, String entityId, Duration delay) {
    Duration left = Duration.between(now(), LATEST);
    return set(
        transaction,
        entityId,
        delay.isNegative() ? now() : delay.compareTo(left) < 0 ? now().plus(delay) : LATEST);
  }

  /** Tells whether the timer was set. */
  public CompletionStage<Boolean> cancel(Transaction transaction, String entityId) {
    return order(transaction, entityId, Kind.CANCEL);
  }

  /** Sets it to a time of day, in a blocking body. */
  public void set(BlockingTransaction transaction, String entityId, Instant due) {
    transaction.await(tx -> set(tx, entityId, due));
  }

  /** Sets it to so long from now, in a blocking body. */
  public void set(BlockingTransaction transaction, String entityId, Duration delay) {
    transaction.await(tx -> set(tx, entityId, delay));
  }

  /** Cancels it in a blocking body, and tells whether it was set. */
  public boolean cancel(BlockingTransaction transaction, String entityId) {
    return transaction.await(tx -> cancel(tx, entityId));
  }

  private Instant now() {
    return Instant.ofEpochMilli(client.setup().clock().wallMillis());
  }

  private CompletionStage<Boolean> order(Transaction transaction, String entityId, Kind kind) {
    return entities.order(transaction, entityId, new EntityOrder(kind, name, now().toEpochMilli()));
  }

  String rowsFrom(long dueMillis) {
    return EntityIndexRules.timerRowsFrom(type, name, Math.max(0, dueMillis));
  }

  /** Does nothing unless the entity's timer is due. Fails if it could not even be postponed. */
  CompletionStage<?> fire(String entityId) {
    return client
        .runBlocking(
            transaction -> {
              boolean isDue = transaction.await(tx -> order(tx, entityId, Kind.FIRE));
              if (isDue) {
                body.run(transaction, entityId);
              }
              return isDue;
            })
        .exceptionallyCompose(
            failure -> {
              if (client.isStopping()) {
                return failedFuture(failure);
              }
              LOG.warn(
                  "the timer {} of {}/{} has failed, and is tried again: {}",
                  name,
                  type,
                  entityId,
                  TxException.describe(failure));
              return client.run(tx -> order(tx, entityId, Kind.POSTPONE));
            });
  }
}
