package dev.troupe.tx;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.tx.TxEvent.EntityPrepared;
import dev.troupe.tx.TxEvent.Finished;

/**
 * What an entity's journal tells. It has whole states, so a replay runs no code of the application.
 *
 * @param committed null before the first commit
 * @param vote null unless the entity is in doubt
 */
@Growing
record EntityState(Payload committed, EntityPrepared vote) implements KryoMessage {
  static final EntityState EMPTY = new EntityState(null, null);

  boolean isInDoubt() {
    return vote != null;
  }

  boolean hasPrepared(TxId id) {
    return isInDoubt() && vote.id().equals(id);
  }

  EntityState after(TxEvent event) {
    if (event instanceof EntityPrepared prepared && !isInDoubt()) {
      return new EntityState(committed, prepared);
    } else if (event instanceof Finished end && hasPrepared(end.id())) {
      return new EntityState(end.committed() ? vote.next() : committed, null);
    } else if (event instanceof TxEvent.Confirmed) {
      return this;
    }
    throw new IllegalStateException(event + " cannot follow the vote " + vote);
  }
}
