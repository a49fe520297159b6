package dev.troupe.raft.typed;

import dev.troupe.raft.GroupClient;
import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.StateMachine;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.slf4j.LoggerFactory;

/**
 * Defines a replicated actor by its first state and its handlers. Instances are immutable.
 *
 * <p>Every member runs each command's handler, and may run it again. So a handler must depend on
 * its arguments alone, and must not change them. A member whose version of the application would
 * change the acknowledged state takes another member's snapshot, and serves nobody until it has
 * one.
 *
 * @param <S> the state's type; it needs a Pekko serializer
 */
public final class RaftBehavior<S> {
  /** Runs a handler at a log time. */
  interface Run<S> {
    RaftEffect<S, ?> apply(S state, Object request, long timeMillis);
  }

  /**
   * @param source the class of the application's function
   */
  record Handler<S>(
      Class<?> type, Type replyType, boolean isCommand, Class<?> source, Run<S> function) {
    Handler(Class<?> type, boolean isCommand, Class<?> source, Run<S> function) {
      this(type, replyTypeOf(type), isCommand, source, function);
    }

    boolean isTimed() {
      return TimedHandler.class.isAssignableFrom(source);
    }

    private static Type replyTypeOf(Class<?> request) {
      for (Type declared : request.getGenericInterfaces()) {
        if (declared instanceof ParameterizedType generic
            && generic.getRawType() == RaftRequest.class) {
          return generic.getActualTypeArguments()[0];
        }
      }
      return Object.class;
    }

    String name() {
      return type.getSimpleName();
    }
  }

  private final String name;
  private final S firstState;
  private final List<Handler<S>> handlers;

  RaftBehavior(String name, S firstState, List<Handler<S>> handlers) {
    this.name = name;
    this.firstState = firstState;
    this.handlers = List.copyOf(handlers);
  }

  /**
   * Begins a definition without handlers.
   *
   * @param name identifies the stored data: up to 60 letters, digits, '-' and '_'
   * @param firstState the same on all members, and in all versions
   */
  public static <S> RaftBehavior<S> of(String name, S firstState) {
    if (!name.matches("[A-Za-z0-9_-]{1,60}")) {
      throw new IllegalArgumentException(
          "a name has 1 to 60 letters, digits, '-' and '_', unlike '" + name + "'");
    }
    return new RaftBehavior<>(name, Objects.requireNonNull(firstState, "firstState"), List.of());
  }

  /**
   * Returns a copy with a handler for one concrete class of commands. If it throws, an {@link
   * Error} too, the state stays and the caller gets a {@link RaftRequestException}.
   */
  public <R, C extends RaftRequest<R>> RaftBehavior<S> onCommand(
      Class<C> type, BiFunction<S, C, RaftEffect<S, R>> handler) {
    Objects.requireNonNull(handler, "handler");
    return withCommand(type, handler, (state, it, time) -> handler.apply(state, type.cast(it)));
  }

  /**
   * As {@link #onCommand}, for a handler that needs the time. It gets the leader's stamp on the
   * command, which is the same on all members and never goes back.
   */
  public <R, C extends RaftRequest<R>> RaftBehavior<S> onTimedCommand(
      Class<C> type, TimedHandler<S, C, RaftEffect<S, R>> handler) {
    Objects.requireNonNull(handler, "handler");
    return withCommand(
        type,
        handler,
        (state, it, time) -> handler.apply(state, type.cast(it), Instant.ofEpochMilli(time)));
  }

  /** Returns a copy with a handler for one concrete class of queries. Its reply may be null. */
  public <R, Q extends RaftRequest<R>> RaftBehavior<S> onQuery(
      Class<Q> type, BiFunction<S, Q, R> handler) {
    Objects.requireNonNull(handler, "handler");
    Run<S> run = (state, it, time) -> RaftEffect.of(state, handler.apply(state, type.cast(it)));
    return with(new Handler<>(type, false, handler.getClass(), run));
  }

  /**
   * As {@link #onQuery}, with the log time as the answering member knows it. Use it for display,
   * such as the time that is left: a later request may get an earlier time.
   */
  public <R, Q extends RaftRequest<R>> RaftBehavior<S> onTimedQuery(
      Class<Q> type, TimedHandler<S, Q, R> handler) {
    Objects.requireNonNull(handler, "handler");
    Run<S> run =
        (state, it, time) ->
            RaftEffect.of(state, handler.apply(state, type.cast(it), Instant.ofEpochMilli(time)));
    return with(new Handler<>(type, false, handler.getClass(), run));
  }

  /**
   * The name of its Raft group: {@code app-} and its own, so that it never meets one of Troupe's.
   */
  public String group() {
    return "app-" + name;
  }

  /**
   * Makes the state machines for a {@link dev.troupe.raft.GroupSpec}, if you start the group
   * yourself.
   *
   * @throws IllegalArgumentException if the first state does not survive its serializer
   */
  public Supplier<StateMachine> stateMachine(ClassicActorSystemProvider system) {
    PekkoCodec codec = PekkoCodec.ofNode(system);
    handlers.forEach(handler -> logUnboundReply(handler, codec));
    return stateMachine(codec);
  }

  /** It does not stop the start, since the handler may always reply null. */
  private void logUnboundReply(Handler<S> handler, PekkoCodec codec) {
    Class<?> reply = Fingerprint.raw(handler.replyType());
    boolean exact = Modifier.isFinal(reply.getModifiers()) && reply != Void.class;
    if (exact && !codec.hasSerializer(reply)) {
      LoggerFactory.getLogger(RaftBehavior.class)
          .error(
              "{}: {} will fail, because its reply {} has no serializer in"
                  + " pekko.actor.serialization-bindings",
              group(),
              handler.name(),
              reply.getName());
    }
  }

  Supplier<StateMachine> stateMachine(Codec codec) {
    byte[] first = firstBytes(codec);
    return (SpeculativeMachine.Maker) () -> new TypedMachine<>(this, codec, first);
  }

  byte[] firstBytes(Codec codec) {
    try {
      return codec.writeAlike(firstState, RoundTrip.Use.COPIED);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the first state of %s is refused: %s".formatted(name, e.getMessage()), e);
    }
  }

  /**
   * Gives typed access to a group that runs {@link #stateMachine}. Call it once for each node and
   * group.
   */
  public RaftRef connect(ClassicActorSystemProvider system, GroupClient client) {
    return new RaftRef(
        Adapter.toTyped(system.classicSystem()),
        new Requests(this, PekkoCodec.ofNode(system)),
        client);
  }

  String name() {
    return name;
  }

  S firstState() {
    return firstState;
  }

  List<Handler<S>> handlers() {
    return handlers;
  }

  Handler<S> handlerOf(Object request) {
    Class<?> type =
        request instanceof Enum<?> constant ? constant.getDeclaringClass() : request.getClass();
    for (Handler<S> handler : handlers) {
      if (handler.type().equals(type)) {
        return handler;
      }
    }
    throw new IllegalArgumentException(name + " has no handler for " + type.getName());
  }

  boolean handles(String simpleName) {
    return handlers.stream().anyMatch(handler -> handler.name().equals(simpleName));
  }

  private RaftBehavior<S> withCommand(Class<?> type, Object handler, Run<S> run) {
    Run<S> checked =
        (state, it, time) ->
            Objects.requireNonNull(run.apply(state, it, time), "the effect is null");
    return with(new Handler<>(type, true, handler.getClass(), checked));
  }

  private RaftBehavior<S> with(Handler<S> handler) {
    if (Modifier.isAbstract(handler.type().getModifiers()) && !handler.type().isEnum()) {
      throw new IllegalArgumentException(
          handler.name() + " is abstract: give each of its classes a handler");
    }
    if (handles(handler.name())) {
      throw new IllegalArgumentException(
          name + " already has a handler for a class named " + handler.name());
    }
    List<Handler<S>> all = new ArrayList<>(handlers);
    all.add(handler);
    return new RaftBehavior<>(name, firstState, all);
  }
}
