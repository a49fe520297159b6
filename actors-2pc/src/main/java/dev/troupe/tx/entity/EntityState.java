package dev.troupe.tx.entity;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.tx.TxId;
import dev.troupe.tx.protocol.EntityContent;
import dev.troupe.tx.protocol.Payload;
import dev.troupe.tx.protocol.TxEvent;
import dev.troupe.tx.protocol.TxEvent.EntityPrepared;
import dev.troupe.tx.protocol.TxEvent.EntityVoted;
import dev.troupe.tx.protocol.TxEvent.Finished;
import java.util.Map;

/**
 * What an entity's journal tells. It has whole states, so a replay runs no code of the application.
 *
 * @param committed null before the first commit
 * @param vote null unless the entity is in doubt
 * @param last the latest vote of this form that has committed, or null
 * @param pending the vote, if it has this form; else null
 */
@Growing
public record EntityState(
    Payload committed, EntityPrepared vote, EntityVoted last, EntityVoted pending)
    implements KryoMessage {

  public static final EntityState EMPTY = new EntityState(null, null, null, null);

  boolean isInDoubt() {
    return vote != null;
  }

  boolean hasPrepared(TxId id) {
    return isInDoubt() && vote.id().equals(id);
  }

  /** Whether its writes have had annexes. */
  boolean isIndexed() {
    return last != null || pending != null;
  }

  /** Of a stream that has events. */
  long generation() {
    return pending != null ? pending.generation() : last != null ? last.generation() : 0;
  }

  /** Gives the committed state with its timers. */
  public EntityContent content(String entityId) {
    return new EntityContent(
        entityId, committed, false, last == null ? Map.of() : last.next().timers());
  }

  EntityState after(TxEvent event) {
    if (event instanceof EntityPrepared prepared && !isInDoubt()) {
      return new EntityState(committed, prepared, last, null);
    } else if (event instanceof EntityVoted voted
        && !isInDoubt()
        && (last == null || voted.generation() == generation())) {
      return new EntityState(
          committed, new EntityPrepared(voted.id(), voted.next().state()), last, voted);
    } else if (event instanceof Finished end && hasPrepared(end.id())) {
      return end.committed()
          ? new EntityState(vote.next(), null, pending, null)
          : new EntityState(committed, null, last, null);
    } else if (event instanceof TxEvent.Confirmed) {
      return this;
    }
    throw new IllegalStateException(event + " cannot follow the vote " + vote);
  }
}
