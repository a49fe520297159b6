package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.ChunkServer;
import dev.troupe.gfs.GfsMessage.ToChunkServer;
import org.apache.pekko.annotation.InternalApi;

/** The commands that a chunkserver gets from its network, its disks and its timers. */
@InternalApi
public sealed interface Input extends ChunkServer.Internal {

  /** Something has come through the network. */
  record Received(ToChunkServer message) implements Input {}

  /** Disk work has ended; the actor goes on with this. */
  record Continue(Runnable with) implements Input {}

  enum Timer implements Input {
    TICK,
    OPEN
  }
}
