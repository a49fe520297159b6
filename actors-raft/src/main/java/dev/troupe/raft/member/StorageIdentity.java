package dev.troupe.raft.member;

import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.StorageIds;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.rules.StorageRules;

/** A member's own storage as its group knows it, and whose replies count ({@link StorageIds}). */
public final class StorageIdentity {

  private final Member me;
  private boolean known = true;

  StorageIdentity(Member me) {
    this.me = me;
  }

  private boolean trusts() {
    return me.settings().membership().trustUnknownStorage();
  }

  /** Whether a vote or an acknowledgement of this storage counts for that member. */
  public boolean counts(String member, long storage) {
    return trusts() || me.state().knows(member, storage);
  }

  /** False while the log names another storage for this member, or none. */
  boolean isKnown() {
    return known;
  }

  /** Whether this storage holds all that its member has done in the group's recent terms. */
  public boolean remembers() {
    return trusts() || (known && !me.state().isBlank() && !me.configuration().isEmpty());
  }

  /**
   * Gives a blank storage an id of its own when it turns out that the group is older.
   *
   * @return true if the storage got its id just now
   */
  public boolean drawIfLate(RaftMessage heard) {
    if (!me.state().isBlank() || trusts() || !StorageRules.provesLog(heard)) {
      return false;
    }
    long id = me.setup().random().nextLong(1, Long.MAX_VALUE);
    me.record(new RaftEvent.StorageIdDrawn(id));
    me.flush();
    review();
    return true;
  }

  /** To be called when the configuration has changed. */
  void review() {
    if (me.state().storage() != StorageIds.ORIGINAL && (!known || !me.isVoter())) {
      me.frames().forgetUpTo(me.state().term() - 1);
    }
    boolean before = known;
    known = counts(me.self(), me.state().storage());
    if (before && !known) {
      me.context()
          .getLog()
          .warn(
              "{} has a storage that group {} does not know (id {}): it neither votes nor counts"
                  + " until a majority of the other members has brought it up to date",
              me.self(),
              me.setup().group(),
              me.state().storage());
    } else if (known && !before && me.isVoter()) {
      me.context()
          .getLog()
          .info("group {} has taken in the storage of {}", me.setup().group(), me.self());
    }
  }

  /** A reply names the storage that gives it, and each message its group. */
  RaftMessage signed(RaftMessage message) {
    long storage = me.state().storage();
    return me.groupId()
        .signed(
            storage != StorageIds.ORIGINAL && message.isCounted()
                ? new RaftMessage.FromStorage(storage, message)
                : message);
  }
}
