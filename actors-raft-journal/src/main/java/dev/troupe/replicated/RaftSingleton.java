package dev.troupe.replicated;

import dev.troupe.replicated.protocol.RunningActor;
import dev.troupe.replicated.protocol.SingletonPaths;
import java.util.function.Function;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** One active actor among the nodes of the group: it runs where the group's leader is. */
public final class RaftSingleton {
  private RaftSingleton() {}

  /**
   * Lets this node run the singleton while its member leads. Call it once on every member's node;
   * on any other node it only returns the proxy. A behaviour that stops is started anew.
   *
   * @param behavior called for each run, after its token is committed
   */
  public static <M> SingletonProxy<M> start(
      ClassicActorSystemProvider system, String name, Function<Activation, Behavior<M>> behavior) {
    ReplicatedGroup group = ReplicatedGroup.get(system);
    if (group.settings().self().isPresent()) {
      ActorRef<SingletonHost.Command> host =
          group.spawn(
              SingletonHost.create(group, name, behavior::apply), SingletonPaths.host(name));
      group.subscribe(host::tell);
    }
    return proxy(system, name);
  }

  /** The way to a singleton from any node. Its messages need a serializer, also on its own node. */
  public static <M> SingletonProxy<M> proxy(ClassicActorSystemProvider system, String name) {
    ReplicatedGroup group = ReplicatedGroup.get(system);
    return new SingletonProxy<>(
        group,
        group.proxies.computeIfAbsent(
            SingletonPaths.proxy(name),
            actor -> group.spawn(ProxyActor.create(group, name), actor)));
  }

  /**
   * For a DurableStateBehavior that is spawned below a singleton: adds the singleton's token to its
   * writes. The singleton itself needs no such help, nor does any event-sourced actor.
   */
  public static <M> Behavior<M> fenced(Behavior<M> child) {
    return RunningActor.around(child);
  }

  /** The actor below {@code /system} that starts and stops a singleton, and never ends. */
  public static String hostName(String name) {
    return SingletonPaths.host(name);
  }
}
