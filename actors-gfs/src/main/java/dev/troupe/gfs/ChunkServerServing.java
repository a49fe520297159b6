package dev.troupe.gfs;

import java.time.Duration;

/** The master knows this chunkserver, and hears its heartbeats. */
final class ChunkServerServing extends ChunkServerState {

  /** Reads may be waiting for an answer, unless the last heartbeat has got one. */
  private boolean answered;

  ChunkServerServing(ChunkServerState before) {
    super(before);
  }

  @Override
  String state() {
    return "serving";
  }

  @Override
  void tellMaster() {
    duties.heartbeat(answered ? world.settings.heartbeat().dividedBy(4) : Duration.ZERO);
    answered = false;
  }

  @Override
  void heartbeatAnswered() {
    answered = true;
  }
}
