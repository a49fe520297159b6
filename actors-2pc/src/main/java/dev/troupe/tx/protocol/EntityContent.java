package dev.troupe.tx.protocol;

import dev.troupe.kryo.KryoMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An entity as a transaction sees it, or leaves it. Immutable.
 *
 * @param state null if the entity does not exist
 * @param changed whether the transaction has changed or deleted the state
 */
public record EntityContent(
    String entityId, Payload state, boolean changed, Map<String, Timer> timers)
    implements KryoMessage {
  private static final long FIRST_PAUSE_MILLIS = 1_000;
  private static final int MAX_DOUBLINGS = 12;

  /** {@code failures} counts those of its body. */
  public record Timer(long dueMillis, int failures) implements KryoMessage {}

  /** Whether the journal needs to keep nothing of it. */
  public boolean isEmpty() {
    return state == null && timers.isEmpty();
  }

  public EntityContent with(Payload next) {
    return new EntityContent(entityId, next, true, timers);
  }

  /** Empty if the order needs a state or a timer that is not there. */
  public Optional<EntityContent> after(EntityOrder order) {
    Optional<Timer> timer = Optional.ofNullable(order.timer()).map(timers::get);
    Optional<Timer> due = timer.filter(it -> it.dueMillis() <= order.millis());
    return switch (order.kind()) {
      case EXISTS -> Optional.of(this).filter(any -> state != null);
      case DELETE -> Optional.of(new EntityContent(entityId, null, true, Map.of()));
      case SET -> Optional.of(with(order.timer(), new Timer(order.millis(), 0)));
      case CANCEL -> timer.map(any -> with(order.timer(), null));
      case FIRE -> due.map(any -> with(order.timer(), null));
      case POSTPONE -> due.map(it -> with(order.timer(), postponed(it, order.millis())));
    };
  }

  private static Timer postponed(Timer timer, long nowMillis) {
    int doublings = Math.min(timer.failures(), MAX_DOUBLINGS);
    return new Timer(nowMillis + (FIRST_PAUSE_MILLIS << doublings), doublings + 1);
  }

  private EntityContent with(String name, Timer timer) {
    Map<String, Timer> next = new LinkedHashMap<>(timers);
    next.compute(name, (same, before) -> timer);
    return new EntityContent(entityId, state, changed, next);
  }
}
