package dev.troupe.raft.transport;

import dev.troupe.kryo.KryoMessage;
import java.time.Duration;

/** Lets the heartbeats of a node's other systems share their messages with Raft's. */
public interface NodeBeat {

  /** Holds the other systems' heartbeats. It is called on the members' thread. */
  interface Sharer {

    /**
     * Sends Raft's heartbeats along with those that wait for the same ActorSystem.
     *
     * @return false if Raft has to send them itself
     */
    boolean sendAlong(String address, KryoMessage heartbeats);

    /** Sends all that still waits. */
    void sendRest();
  }

  /** The time between two beats. */
  Duration interval();

  /** A node has one sharer. */
  void share(Sharer sharer);

  /** Makes sure that a beat comes, although no group may need one. */
  void request();

  /** Takes what another node has {@linkplain Sharer#sendAlong sent along}. */
  void deliver(Object heartbeats);
}
