package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.List;

/**
 * A rule's result for one request: the events to log, and the answer.
 *
 * @param events for the operation log
 * @param answer to the client, once they are durable
 */
public record Decision(List<GfsEvent> events, GfsMessage.Answer answer) {

  public static Decision done(long id, GfsEvent... events) {
    return new Decision(List.of(events), new GfsMessage.Done(id));
  }

  public static Decision answer(GfsMessage.Answer answer) {
    return new Decision(List.of(), answer);
  }

  public static Decision refused(long id, Refusal why, String text) {
    return answer(new GfsMessage.Refused(id, why, text));
  }
}
