package dev.troupe.net;

import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the commands that wait while an event-sourced actor writes, recovers or restarts. Pekko's
 * own bound drops whatever comes last, also a timer's message or a future's result, which nobody
 * sends again. This one tells commands apart:
 *
 * <ul>
 *   <li>A {@link KryoMessage} or a {@link Droppable} is dropped when too many of its class wait. So
 *       a flood of requests leaves space for heartbeats.
 *   <li>An enum constant waits only once, so ticks do not pile up and then expire everything.
 *   <li>Any other command is kept. The actor must bound these by the work that it begins.
 * </ul>
 *
 * <p>The actor runs inside {@link #around}, lifts Pekko's bounds with {@link #CAPACITY} and {@link
 * #restart}, and calls {@link #release} first in its command handler.
 */
@InternalApi
public final class StashGuard<C> extends BehaviorInterceptor<Object, Object> {
  /** For {@code EventSourcedBehavior.stashCapacity}. */
  public static final Optional<Integer> CAPACITY = Optional.of(Integer.MAX_VALUE);

  /** A local command that is sent again if it matters. */
  @InternalApi
  public interface Droppable {
    /** The class under which it counts. An envelope names that of its content. */
    default Class<?> countedAs() {
      return getClass();
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(StashGuard.class);
  private static final String LIMIT = "pekko.persistence.typed.stash-capacity";

  private final Class<C> commands;
  private final long limit;
  private final Map<Object, Integer> waiting = new HashMap<>();
  private Behavior<Object> current = Behaviors.empty();
  private boolean warned;

  /** Lets as many commands of each class wait as Pekko's {@code stash-capacity} says. */
  public StashGuard(ActorContext<C> context, Class<C> commands) {
    this(context, commands, 1);
  }

  /** The same with a multiple of that limit. */
  public StashGuard(ActorContext<C> context, Class<C> commands, int factor) {
    super(Object.class); // also the journal's answers, which change the behavior
    this.commands = commands;
    limit = context.getSystem().settings().config().getLong(LIMIT) * factor;
  }

  /** For a failed write. It has no jitter, which would make a simulation's runs differ. */
  public static BackoffSupervisorStrategy restart(Duration min, Duration max) {
    return SupervisorStrategy.restartWithBackoff(min, max, 0).withStashCapacity(Integer.MAX_VALUE);
  }

  @SuppressWarnings("unchecked")
  public Behavior<C> around(Behavior<C> eventSourced) {
    return Behaviors.<Object, Object>intercept(() -> this, (Behavior<Object>) eventSourced)
        .narrow();
  }

  /** Frees the place of a command that has reached the command handler. */
  public void release(C command) {
    waiting.computeIfPresent(keyOf(command), (key, count) -> count == 1 ? null : count - 1);
    warned &= !waiting.isEmpty();
  }

  /** Takes a place. The actor calls it for a command that it stashes itself. */
  public void hold(C command) {
    waiting.merge(keyOf(command), 1, Integer::sum);
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    if (commands.isInstance(message)) {
      if (isSurplus(message) && !isIdle()) {
        warnOnce(context, keyOf(message));
        return Behaviors.same();
      }
      hold(commands.cast(message));
    }
    Behavior<Object> next = target.apply(context, message);
    if (!next.equals(Behaviors.same()) && !Behavior.isUnhandled(next)) {
      current = next;
    }
    return next;
  }

  private boolean isSurplus(Object command) {
    int ahead = waiting.getOrDefault(keyOf(command), 0);
    if (command instanceof KryoMessage || command instanceof Droppable) {
      return ahead >= limit;
    }
    return command instanceof Enum<?> && ahead > 0;
  }

  /**
   * After a restart Pekko's stash may hold answers of the journal. Unstashing halts at each until a
   * new command comes, so an idle actor must get every command. Only the name of Pekko's behavior
   * tells that it is idle; {@code MastersBehaviorTest} fails if that changes.
   */
  private boolean isIdle() {
    return Behavior.existsInStack(
        current, it -> it.getClass().getName().endsWith("$HandlingCommands"));
  }

  private void warnOnce(TypedActorContext<Object> context, Object key) {
    if (!warned && key instanceof Class<?>) {
      warned = true;
      LOG.warn(
          "{} waits for its journal with {} messages of {}, and drops further ones until it catches up",
          context.asJava().getSelf().path().toStringWithoutAddress(),
          limit,
          key);
    }
  }

  private static Object keyOf(Object command) {
    if (command instanceof Droppable droppable) {
      return droppable.countedAs();
    }
    return command instanceof Enum<?> ? command : command.getClass();
  }
}
