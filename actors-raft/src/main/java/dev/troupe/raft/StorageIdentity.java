package dev.troupe.raft;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** A member's own storage as its group knows it, and whose replies count ({@link StorageIds}). */
final class StorageIdentity {

  private final Member me;
  private boolean known = true;

  /** When a majority first agreed to found the group. */
  private OptionalLong foundingSince = OptionalLong.empty();

  /** A voter that is just starting needs no warning. */
  private Duration warnAfter = Duration.ofSeconds(15);

  StorageIdentity(Member me) {
    this.me = me;
  }

  private boolean trusts() {
    return me.settings().membership().trustUnknownStorage();
  }

  /** Whether a vote or an acknowledgement of this storage counts for that member. */
  boolean counts(String member, long storage) {
    return trusts() || me.state().knows(member, storage);
  }

  /** False while the log names another storage for this member, or none. */
  boolean isKnown() {
    return known;
  }

  /** Whether this storage holds all that its member has done in the group's recent terms. */
  boolean remembers() {
    return trusts() || (known && !me.state().isBlank() && !me.configuration().isEmpty());
  }

  /**
   * Gives a blank storage an id of its own when it turns out that the group is older.
   *
   * @return true if the storage got its id just now
   */
  boolean drawIfLate(RaftMessage heard) {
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

  /** A reply names the storage that gives it. */
  RaftMessage signed(RaftMessage message) {
    long storage = me.state().storage();
    return storage != StorageIds.ORIGINAL && message.isCounted()
        ? new RaftMessage.FromStorage(storage, message)
        : message;
  }

  /**
   * Whether a majority without a log may found the group now. It waits for the other voters first:
   * one of them may have a log, and then the majority has lost its disks. A voter that runs and
   * does not agree may have a group that does not know this member.
   *
   * @param agreeing those that have granted a pre-vote, and so have no log either
   */
  boolean mayFound(Set<String> agreeing) {
    if (agreeing.containsAll(me.configuration().allVoters())) {
      return true;
    }
    if (foundingSince.isEmpty()) {
      foundingSince = OptionalLong.of(me.now());
    }
    List<String> running =
        me.configuration().allVoters().stream()
            .filter(voter -> !agreeing.contains(voter) && me.setup().network().mayRunMember(voter))
            .toList();
    Duration waited = Duration.ofNanos(me.now() - foundingSince.getAsLong());
    if (waited.compareTo(me.settings().membership().foundingWait()) < 0) {
      return false;
    } else if (!running.isEmpty()) {
      if (waited.compareTo(warnAfter) > 0) {
        warnAfter = waited.multipliedBy(2);
        me.context()
            .getLog()
            .warn(
                "{} founds no group {} while {} may run it; if so, add this member there",
                me.self(),
                me.setup().group(),
                running);
      }
      return false;
    }
    me.context()
        .getLog()
        .warn(
            "{} have no log and found group {} as a new one, without an answer of its other members",
            agreeing,
            me.setup().group());
    return true;
  }
}
