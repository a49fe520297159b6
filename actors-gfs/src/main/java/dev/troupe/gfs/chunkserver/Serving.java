package dev.troupe.gfs.chunkserver;

import java.time.Duration;

/** The state of a registered chunkserver, which sends heartbeats to the master. */
final class Serving extends State {

  /** Reads may be waiting for an answer, unless the last heartbeat has got one. */
  private boolean answered;

  Serving(State before) {
    super(before);
  }

  @Override
  String state() {
    return "serving";
  }

  @Override
  void tellMaster() {
    dispatcher.heartbeat(answered ? world.settings.heartbeat().dividedBy(4) : Duration.ZERO);
    answered = false;
  }

  @Override
  void heartbeatAnswered() {
    answered = true;
  }
}
