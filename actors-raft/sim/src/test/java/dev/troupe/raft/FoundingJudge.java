package dev.troupe.raft;

import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.RaftLog;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.setup.RaftObserver;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Judges foundings without looking at group ids: it knows from which first entry each entry stems.
 * No group is founded while a member's folder has committed entries, and no log mixes two
 * foundings.
 */
final class FoundingJudge implements RaftObserver {

  /** The time tells apart the entries that two foundings have at one index and term. */
  private record Place(long index, long term, long timeMillis) {
    static Place in(RaftLog log, long index) {
      long time = index == log.baseIndex() ? log.baseTime() : log.entry(index).timeMillis();
      return new Place(index, log.term(index), time);
    }
  }

  final Map<String, RaftState> states = new TreeMap<>();
  final Map<String, String> stopped = new TreeMap<>();
  private final UnaryOperator<String> folderOf;
  private final Map<Place, Place> firstEntries = new HashMap<>();
  private final Set<String> foldersWithCommits = new HashSet<>();
  private Optional<String> violation = Optional.empty();

  FoundingJudge(UnaryOperator<String> folderOf) {
    this.folderOf = folderOf;
  }

  Optional<String> violation() {
    return violation;
  }

  @Override
  public void recovered(String member, RaftState state) {
    states.put(member, state);
    stopped.remove(member);
    if (state.log().lastIndex() == 0) { // a follower may commit what its disk has not got yet
      foldersWithCommits.remove(folderOf.apply(member));
    }
  }

  @Override
  public void stopped(String member, String why) {
    stopped.put(member, why);
  }

  @Override
  public void became(String member, RoleName role, Optional<String> leader, RaftState state) {
    if (role == RoleName.LEADER && state.log().lastIndex() == 0) {
      states.keySet().stream()
          .filter(other -> foldersWithCommits.contains(folderOf.apply(other)))
          .forEach(other -> fail(member + " founds a group beside the data of " + other));
    }
  }

  @Override
  public void committed(String member, long firstIndex, List<Entry> entries) {
    foldersWithCommits.add(folderOf.apply(member));
  }

  @Override
  public void recorded(String member, RaftEvent event, RaftState state) {
    if (event instanceof RaftEvent.EntriesAppended appended) {
      for (long index = appended.prevIndex() + 1; index <= appended.lastIndex(); index++) {
        Place place = Place.in(state.log(), index);
        Place first = index == 1 ? place : firstEntries.get(Place.in(state.log(), index - 1));
        if (!firstEntries.computeIfAbsent(place, none -> first).equals(first)) {
          fail(member + " has the entries of two foundings, at " + index);
        }
      }
    }
  }

  private void fail(String why) {
    violation = violation.or(() -> Optional.of(why));
  }
}
