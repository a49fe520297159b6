package dev.troupe.replicated.protocol;

import java.util.Optional;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tells the durable state store which actor calls it, and so {@linkplain SingletonPaths its token}.
 * Pekko does not name the actor, but calls the store on the actor's thread.
 */
public final class RunningActor extends BehaviorInterceptor<Object, Object> {
  private static final ThreadLocal<ActorPath> PATH = new ThreadLocal<>();

  private RunningActor() {
    super(Object.class); // Pekko's own messages, too: they let stashed commands run
  }

  public static <T> Behavior<T> around(Behavior<T> behavior) {
    return Behaviors.<Object, Object>intercept(RunningActor::new, untyped(behavior)).narrow();
  }

  @SuppressWarnings("unchecked")
  public static Behavior<Object> untyped(Behavior<?> behavior) {
    return (Behavior<Object>) behavior;
  }

  /** Empty unless this thread handles a message of such a behaviour. */
  public static Optional<ActorPath> path() {
    return Optional.ofNullable(PATH.get());
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    ActorPath outer = PATH.get();
    PATH.set(context.asJava().getSelf().path());
    try {
      return target.apply(context, message);
    } finally {
      PATH.set(outer);
    }
  }

  @Override
  public boolean isSame(BehaviorInterceptor<Object, Object> other) {
    return other instanceof RunningActor;
  }
}
