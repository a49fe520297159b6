package dev.troupe.tx;

import dev.troupe.tx.participant.TableParticipant;
import org.apache.pekko.actor.typed.Behavior;

/** A table of keys and values that takes part in transactions (§12.3, §12.4). */
public final class Participant {

  private Participant() {}

  /** To be spawned once, or given to {@link ReplicatedSite}. */
  public static Behavior<SiteCommand> create(TxSetup setup, Site self) {
    return TableParticipant.create(setup, self);
  }
}
