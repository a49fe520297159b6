package dev.troupe.app.node.formation;

import dev.troupe.app.node.formation.Sight.Standing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** One node of a {@link ModelWorld}, with the real {@link Formation} of its present ActorSystem. */
final class ModelNode {

  private static final long FRESH = 3_500;

  final String address;
  Incarnation self;
  boolean isRunning;
  boolean isFrozen;

  /** When its next ActorSystem begins, if the last one has ended by itself. */
  long restartAt = Long.MAX_VALUE;

  int restarts;
  long term;
  ModelCluster cluster;
  List<String> seeds = List.of();
  long askingSince;

  /** ActorSystems whose messages it drops for good. */
  final Set<Incarnation> quarantined = new HashSet<>();

  final List<Beacon> inbox = new ArrayList<>();
  private Formation formation = new Formation();
  private SortedMap<Incarnation, Standing> view = new TreeMap<>();
  private final SortedMap<String, Beacon> heard = new TreeMap<>();
  private final Map<String, Long> heardAt = new HashMap<>();
  private final Map<String, Long> complaints = new HashMap<>();

  ModelNode(String address) {
    this.address = address;
  }

  void begin(long uid) {
    self = new Incarnation(address, uid);
    isRunning = true;
    restartAt = Long.MAX_VALUE;
    term = 0;
    cluster = null;
    seeds = List.of();
    quarantined.clear();
    inbox.clear();
    formation = new Formation();
    view = new TreeMap<>();
    heard.clear();
    heardAt.clear();
    complaints.clear();
  }

  boolean isAwake() {
    return isRunning && !isFrozen;
  }

  void complain(String by, long now) {
    complaints.put(by, now);
  }

  void hearAll(long now) {
    for (Beacon beacon : inbox) {
      heard.put(beacon.from().address(), beacon);
      heardAt.put(beacon.from().address(), now);
    }
    inbox.clear();
  }

  /** One that was taken out while it was away still believes in what it saw last. */
  void see(SortedMap<Incarnation, Standing> members) {
    view = members;
  }

  Beacon beacon() {
    SortedSet<Incarnation> counting =
        view.containsKey(self) ? Sight.counting(view) : new TreeSet<>();
    return new Beacon(self, term, counting, formation.invited());
  }

  List<Formation.Step> look(long now, boolean first, SortedSet<String> known, Set<String> removed) {
    if (heardAt.values().removeIf(at -> now - at > FRESH)) {
      heard.keySet().retainAll(heardAt.keySet());
    }
    complaints.values().removeIf(at -> now - at > FRESH);
    return formation.look(
        new Sight(
            now * 1_000_000,
            self,
            term,
            view,
            first,
            new TreeMap<>(heard),
            known,
            removed,
            complaints.isEmpty() ? Set.of() : Set.copyOf(complaints.keySet()),
            quarantined,
            List.of()));
  }

  @Override
  public String toString() {
    return "%s#%d%s term=%d %s"
        .formatted(
            address,
            self == null ? 0 : self.uid(),
            isAwake() ? "" : isRunning ? " frozen" : " stopped",
            term,
            view);
  }
}
