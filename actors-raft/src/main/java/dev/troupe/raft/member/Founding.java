package dev.troupe.raft.member;

import dev.troupe.raft.log.StorageIds;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides when members without a log found their group. They wait for all first members: an absent
 * one may have a log, and then the others have lost their disks or run in the wrong folders.
 */
public final class Founding {

  /** Enough for the others to take part, where the host has ruled out that they have a log. */
  private static final Duration VOUCHED_WAIT = Duration.ofSeconds(3);

  private final Member me;
  private final RecentMembers empty;
  private Duration wait;
  private Optional<String> obstacleOfHost = Optional.empty();
  private OptionalLong waitsSince = OptionalLong.empty();
  private OptionalLong majoritySince = OptionalLong.empty();

  /** A voter that is just starting needs no warning. */
  private Duration warnAfter = Duration.ofSeconds(5);

  Founding(Member me) {
    this.me = me;
    this.empty = new RecentMembers(me);
    this.wait = me.settings().membership().foundingWait();
  }

  /** The host knows that none of the voters has a log. */
  void vouch() {
    wait = Collections.min(List.of(wait, VOUCHED_WAIT));
    obstacleOfHost = Optional.empty();
  }

  public void explain(String obstacle) {
    obstacleOfHost = Optional.of(obstacle);
  }

  /** This voter has granted a pre-vote, and so has no log either. */
  public void onEmpty(String voter) {
    empty.add(voter);
  }

  /**
   * Whether a majority may found the group now. A voter that runs and does not agree may have a
   * group that does not know this member.
   */
  public boolean isAllowed(Set<String> agreeing) {
    Set<String> absent = votersBut(agreeing);
    if (absent.isEmpty()) {
      return true;
    }
    majoritySince = OptionalLong.of(majoritySince.orElse(me.now()));
    boolean runs = absent.stream().filter(me.setup().network()::mayRunMember).count() > 0;
    if (runs || since(majoritySince).compareTo(wait) < 0) {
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

  /**
   * A pre-vote promises nothing, so a founder needs all votes too: a voter may have got a log
   * since. Beside programs without group ids that would gain nothing, as they found by a majority.
   */
  public boolean mayLead(Set<String> granted) {
    return me.log().lastIndex() > 0
        || !wait.equals(ChronoUnit.FOREVER.getDuration())
        || !me.setup().network().hasGroupIds()
        || votersBut(granted).isEmpty();
  }

  /** To be called when a round of pre-votes begins. */
  public void warnIfLong() {
    waitsSince = OptionalLong.of(waitsSince.orElse(me.now()));
    if (since(waitsSince).compareTo(warnAfter) > 0) {
      warnAfter = since(waitsSince).multipliedBy(2);
      obstacle().ifPresent(why -> me.context().getLog().warn("{}", why));
    }
  }

  /** Why the group is not founded yet; empty once the member has heard of a log. */
  Optional<String> obstacle() {
    if (me.log().lastIndex() > 0 || me.state().storage() != StorageIds.ORIGINAL) {
      return Optional.empty();
    }
    SortedMap<String, String> absent = new TreeMap<>(me.configuration().voters());
    absent.keySet().removeAll(empty.names());
    absent.remove(me.self());
    return absent.isEmpty()
        ? obstacleOfHost.map(
            why -> "group %s is not founded yet: %s".formatted(me.setup().group(), why))
        : Optional.of(
            ("%s has no data of group %s, and waits for %s, which may have them. Start all first"
                    + " members. If the group has run before, check that %1$s has its own folder")
                .formatted(me.self(), me.setup().group(), absent));
  }

  private Set<String> votersBut(Set<String> some) {
    Set<String> voters = me.configuration().allVoters();
    voters.removeAll(some);
    return voters;
  }

  private Duration since(OptionalLong nanos) {
    return Duration.ofNanos(me.now() - nanos.getAsLong());
  }
}
