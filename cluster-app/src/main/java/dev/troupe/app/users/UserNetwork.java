package dev.troupe.app.users;

import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Reaches the nodes' actors over Pekko's remoting, so also before the cluster has formed. */
record UserNetwork(ActorSystem<?> system) {
  static final String ACTOR = "node-users";

  void send(String address, UserProtocol message) {
    system
        .classicSystem()
        .actorSelection(address + "/system/" + ACTOR)
        .tell(message, ActorRef.noSender());
  }
}
