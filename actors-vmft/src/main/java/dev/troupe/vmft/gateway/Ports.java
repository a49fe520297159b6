package dev.troupe.vmft.gateway;

import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.protocol.GatewayInput;
import dev.troupe.vmft.protocol.Packet;
import org.apache.pekko.actor.typed.ActorRef;

/** A node's listening sockets: real ones, or a simulation's. */
public interface Ports {
  /** A client's socket. It takes no more than {@link Packet#WINDOW} bytes without credit. */
  interface Socket {
    /** Never blocks. A close comes after the bytes before it, but a reset need not. */
    void deliver(Packet packet);

    /** Stops reading the client whatever its credit, or goes on. */
    void hold(boolean isHeld);
  }

  /**
   * Begins to listen, and tells the gateway where, and of each connection.
   *
   * @return stops the listening
   */
  Runnable listen(GuestSpec spec, ActorRef<GatewayInput> gateway);
}
