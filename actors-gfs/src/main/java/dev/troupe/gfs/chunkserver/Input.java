package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsMessage.ToChunkServer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The commands that a chunkserver gets from its node, its network, its disks and its timers. */
public sealed interface Input {

  /** Something has come through the network. */
  record Received(ToChunkServer message) implements Input {}

  /** Disk work has ended; the actor goes on with this. */
  record Continue(Runnable with) implements Input {}

  /** Its node is about to stop it, and waits for the answer. */
  record Drain(ActorRef<Done> replyTo) implements Input {}

  enum Timer implements Input {
    TICK,
    OPEN
  }
}
