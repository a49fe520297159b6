package dev.troupe.cluster;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Fenced;
import dev.troupe.net.Network;
import dev.troupe.replicated.Activation;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * One run of a singleton that speaks over a {@link Network}. What it sends bears its token, and
 * what it is sent waits until the group has confirmed the run.
 */
final class FencedRun implements Masters.Run, Network {
  private final Network network;
  private final String name;
  private final Activation activation;
  private final ActorRef<Object> gate;
  private final List<Runnable> atEnd = new CopyOnWriteArrayList<>();
  private volatile ActorRef<Object> participant;

  private FencedRun(Network network, String name, Activation activation, ActorRef<Object> gate) {
    this.network = network;
    this.name = name;
    this.activation = activation;
    this.gate = gate;
  }

  /** The participant's parent, which ends with it. */
  static Behavior<Object> create(
      Network network,
      String name,
      Activation activation,
      Function<Masters.Run, Behavior<?>> behavior) {
    return Behaviors.setup(
        context -> {
          FencedRun run = new FencedRun(network, name, activation, context.getSelf());
          context.watch(context.spawn(behavior.apply(run), name));
          return Behaviors.receive(Object.class)
              .onAnyMessage(run::onRequest)
              .onSignal(Terminated.class, gone -> Behaviors.stopped())
              .onSignal(PostStop.class, stop -> run.end())
              .build();
        });
  }

  private Behavior<Object> onRequest(Object request) {
    activation.whenConfirmed(() -> participant.tell(request));
    return Behaviors.same();
  }

  private Behavior<Object> end() {
    network.unregister(name);
    atEnd.forEach(Runnable::run);
    return Behaviors.same();
  }

  @Override
  public Network network() {
    return this;
  }

  @Override
  public void whenConfirmed(Runnable action) {
    activation.whenConfirmed(action);
  }

  @Override
  public void atEnd(Runnable action) {
    atEnd.add(action);
  }

  /** Other names are those of its own clients, which get answers and no requests. */
  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    if (!actor.equals(name)) {
      return network.register(actor, type, receiver);
    }
    participant = receiver.unsafeUpcast();
    return network.register(actor, type, gate);
  }

  @Override
  public void unregister(String actor) {
    network.unregister(actor);
  }

  @Override
  public void send(Address to, KryoMessage message) {
    network.send(to, new Fenced(name, activation.token(), message));
  }
}
