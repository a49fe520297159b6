package dev.troupe.replicated.protocol;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Carries messages between the system actors of nodes: at most once, as Pekko's remoting does. */
public interface Transport {

  /** By which other nodes reach this one. */
  String address();

  /** Sends to an actor of a node, which may be this one. */
  void send(String address, String actor, KryoMessage message);

  /** This system actor has started. */
  default void register(String name, ActorRef<?> actor) {}

  /** Pekko's remoting. */
  static Transport of(ActorSystem<?> system) {
    return new Transport() {
      @Override
      public String address() {
        return system.address().toString();
      }

      @Override
      public void send(String address, String actor, KryoMessage message) {
        system.classicSystem().actorSelection(address + "/system/" + actor).tell(message, null);
      }
    };
  }
}
