package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.Ack;
import dev.troupe.craq.CraqMessage.Forward;
import dev.troupe.craq.CraqMessage.Poll;

/** Strips from messages what a node of release 0.3 neither reads nor writes. */
final class OlderLinks {
  private OlderLinks() {}

  static CraqMessage strip(CraqMessage message) {
    if (message instanceof Forward it) {
      return new Forward(
          it.epoch(),
          it.writes().stream().map(write -> write.inTerm(0)).toList(),
          it.carriesData());
    }
    if (message instanceof Poll it) {
      return new Poll(it.epoch(), it.serial(), it.sent(), it.carriesData(), 0, 0, false);
    }
    if (message instanceof Ack it) {
      return new Ack(it.epoch(), it.last(), it.durable(), it.committed(), it.lacking(), false);
    }
    return message;
  }
}
