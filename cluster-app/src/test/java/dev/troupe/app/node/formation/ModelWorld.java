package dev.troupe.app.node.formation;

import dev.troupe.app.node.formation.Sight.Stage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Nodes that find each other by {@link Formation}, on virtual time: what Pekko's cluster and the
 * store's Raft group do is a model, so that thousands of histories take seconds.
 */
final class ModelWorld {

  private static final long STEP = 250;
  private static final long LOST = 5_000; // until the failure detector gives somebody up
  private static final long ELECTION = 1_000;
  private static final long QUESTIONS = 3_000; // seed-node-timeout
  private static final long RESTART = 1_500;

  private record Pair(Incarnation observer, Incarnation member) {}

  private final Map<String, ModelNode> nodes = new java.util.TreeMap<>();
  private final Set<String> voters = new TreeSet<>();
  private final Set<String> removed = new TreeSet<>();
  private final Set<String> cuts = new HashSet<>();
  private final Map<Pair, Long> missing = new HashMap<>();
  private final Map<ModelNode, SortedSet<String>> known = new HashMap<>();
  private final Random random;
  private final boolean raftNeedsArtery;
  private long now;
  private long uids;
  private long terms;
  private long leaderless;

  /**
   * @param raftNeedsArtery as with TLS: who is quarantined cannot vote either
   */
  ModelWorld(int size, long seed, boolean raftNeedsArtery) {
    this.random = new Random(seed);
    this.raftNeedsArtery = raftNeedsArtery;
    for (int i = 1; i <= size; i++) {
      nodes.put("n" + i, new ModelNode("n" + i));
      voters.add("n" + i);
    }
  }

  // ---- what happens to them

  List<String> names() {
    return List.copyOf(nodes.keySet());
  }

  void start(String name) {
    ModelNode node = nodes.get(name);
    if (!node.isRunning) {
      node.begin(++uids);
    }
    node.isFrozen = false;
  }

  void kill(String name) {
    ModelNode node = nodes.get(name);
    node.isRunning = false;
    node.isFrozen = false;
    node.restartAt = Long.MAX_VALUE;
  }

  void freeze(String name) {
    nodes.get(name).isFrozen = true;
  }

  /**
   * @param breaks it was frozen for so long that it drops all that the others send from now on
   */
  void wake(String name, boolean breaks) {
    ModelNode node = nodes.get(name);
    if (breaks && node.isRunning && node.isFrozen) {
      others(node).stream()
          .filter(other -> other.self != null)
          .forEach(other -> node.quarantined.add(other.self));
    }
    node.isFrozen = false;
  }

  void cutOneWay(String from, String to) {
    cuts.add(from + ">" + to);
  }

  void isolate(String name) {
    for (String other : nodes.keySet()) {
      cutOneWay(name, other);
      cutOneWay(other, name);
    }
  }

  void heal() {
    cuts.clear();
  }

  /** The store's group removes a member for good. */
  void remove(String name) {
    voters.remove(name);
    removed.add(name);
    known.clear();
    nodes.get(name).term = 0;
  }

  boolean isRemoved(String name) {
    return removed.contains(name);
  }

  // ---- time

  void run(long millis) {
    for (long end = now + millis; now < end; ) {
      step();
    }
  }

  /** Runs until all that run are up in one cluster, and tells how long that took. */
  Optional<Long> runUntilOne(long limit) {
    long begin = now;
    while (now - begin <= limit) {
      step();
      if (isOne()) {
        return Optional.of(now - begin);
      }
    }
    return Optional.empty();
  }

  /** All that run are in one cluster, and up, and see nobody else up. */
  boolean isOne() {
    List<ModelNode> running = nodes.values().stream().filter(node -> node.isRunning).toList();
    Set<ModelCluster> clusters = new HashSet<>();
    running.forEach(node -> clusters.add(node.cluster));
    return clusters.size() == 1
        && running.stream()
            .allMatch(
                node ->
                    node.isAwake()
                        && node.restartAt == Long.MAX_VALUE
                        && node.cluster != null
                        && node.cluster.members.get(node.self) == Stage.UP);
  }

  /** How many ActorSystems have ended by themselves. */
  int restarts() {
    return nodes.values().stream().mapToInt(node -> node.restarts).sum();
  }

  private void step() {
    now += STEP;
    for (ModelNode node : nodes.values()) {
      if (node.isAwake() && now >= node.restartAt) {
        node.begin(++uids);
      }
    }
    elect();
    clusters().forEach(this::gossip);
    List<ModelNode> order = awake();
    java.util.Collections.shuffle(order, random);
    order.forEach(this::act);
  }

  private List<ModelNode> awake() {
    List<ModelNode> awake = new ArrayList<>();
    for (ModelNode node : nodes.values()) {
      if (node.isAwake() && node.restartAt == Long.MAX_VALUE) {
        awake.add(node);
      }
    }
    return awake;
  }

  private Set<ModelCluster> clusters() {
    Set<ModelCluster> clusters = new LinkedHashSet<>();
    nodes.values().forEach(node -> clusters.add(node.cluster));
    clusters.remove(null);
    return clusters;
  }

  private List<ModelNode> others(ModelNode node) {
    return nodes.values().stream().filter(other -> other != node).toList();
  }

  private boolean passes(ModelNode from, ModelNode to) {
    return cuts.isEmpty() || !cuts.contains(from.address + ">" + to.address);
  }

  // ---- the store's group

  private boolean canVote(ModelNode a, ModelNode b) {
    boolean broken = a.quarantined.contains(b.self) || b.quarantined.contains(a.self);
    return passes(a, b) && passes(b, a) && !(raftNeedsArtery && broken);
  }

  private boolean hasMajority(ModelNode candidate) {
    int votes = 0;
    for (ModelNode node : awake()) {
      if (voters.contains(node.address) && (node == candidate || canVote(candidate, node))) {
        votes++;
      }
    }
    return votes > voters.size() / 2;
  }

  private boolean canLead(ModelNode node) {
    return voters.contains(node.address) && hasMajority(node);
  }

  private void elect() {
    List<ModelNode> awake = awake();
    boolean isLed = false;
    for (ModelNode node : awake) {
      isLed |= node.term == terms && terms > 0 && canLead(node);
    }
    if (isLed) {
      leaderless = now;
    } else if (now - leaderless >= ELECTION) {
      List<ModelNode> able = awake.stream().filter(this::canLead).toList();
      awake.forEach(node -> node.term = 0); // also one that was cut off: it steps down by itself
      if (!able.isEmpty()) {
        able.get(random.nextInt(able.size())).term = ++terms;
      }
    }
    for (ModelNode node : awake) {
      if (isLed && node.term < terms) {
        node.term = 0;
      }
    }
  }

  // ---- Pekko's cluster

  private void gossip(ModelCluster cluster) {
    List<ModelNode> members = awake();
    members.removeIf(node -> node.cluster != cluster || !cluster.members.containsKey(node.self));
    Set<Incarnation> lost = new HashSet<>(cluster.ended);
    lost.retainAll(cluster.members.keySet());
    for (ModelNode observer : members) {
      if (cluster.members.get(observer.self) == Stage.GOING) {
        continue;
      }
      for (Incarnation member : cluster.members.keySet()) {
        if (isLost(observer, member)) {
          lost.add(member);
        }
      }
    }
    ModelCluster before = cluster.asBefore();
    Set<Incarnation> gone = cluster.converge(lost);
    for (ModelNode node : nodes.values()) {
      if (node.cluster == cluster && gone.contains(node.self)) {
        node.cluster = before;
      } else if (node.cluster == cluster) {
        node.quarantined.addAll(gone);
      }
    }
    var view = cluster.view(lost);
    for (ModelNode node : members) {
      if (node.cluster != cluster) {
        continue;
      }
      if (cluster.members.get(node.self) == Stage.GOING) {
        if (isTold(node, members)) {
          end(node);
        } else {
          node.cluster = before;
        }
      } else if (cluster.members.containsKey(node.self)) {
        node.see(view);
      }
    }
  }

  private boolean isTold(ModelNode node, List<ModelNode> members) {
    return members.stream().anyMatch(other -> other != node && passes(other, node));
  }

  private boolean isLost(ModelNode observer, Incarnation member) {
    ModelNode node = nodes.get(member.address());
    boolean answers =
        member.equals(observer.self)
            || member.equals(node.self)
                && node.isAwake()
                && node.restartAt == Long.MAX_VALUE
                && !observer.quarantined.contains(member)
                && !node.quarantined.contains(observer.self)
                && passes(observer, node)
                && passes(node, observer);
    Pair pair = new Pair(observer.self, member);
    if (answers) {
      if (!missing.isEmpty()) {
        missing.remove(pair);
      }
      return false;
    }
    return now - missing.computeIfAbsent(pair, first -> now) >= LOST;
  }

  private void end(ModelNode node) {
    node.restartAt = now + RESTART;
    node.restarts++;
    node.term = 0;
  }

  // ---- one node

  private void act(ModelNode node) {
    node.hearAll(now);
    if (!node.seeds.isEmpty() && node.cluster == null) {
      ask(node);
    }
    boolean first = node.cluster != null && firstHeardBy(node) == node;
    SortedSet<String> others = known.computeIfAbsent(node, this::knownTo);
    for (Formation.Step step : node.look(now, first, others, removed)) {
      carryOut(node, step);
    }
    if (now % 1_000 == 0) {
      Beacon beacon = node.beacon();
      others(node).forEach(other -> send(node, other, beacon));
    }
  }

  private SortedSet<String> knownTo(ModelNode node) {
    SortedSet<String> others = new TreeSet<>(nodes.keySet());
    others.removeAll(removed);
    others.remove(node.address);
    return Collections.unmodifiableSortedSet(others);
  }

  private ModelNode firstHeardBy(ModelNode node) {
    for (ModelNode other : awake()) {
      if (other.cluster == node.cluster && passes(other, node)) {
        return other;
      }
    }
    return node;
  }

  private void carryOut(ModelNode node, Formation.Step step) {
    if (step instanceof Formation.Join join) {
      node.seeds = join.seeds();
      node.askingSince = now;
    } else if (step instanceof Formation.Down down) {
      node.cluster.members.computeIfPresent(down.member(), (member, stage) -> Stage.GOING);
    } else if (step instanceof Formation.Leave) {
      end(node);
    }
  }

  private void send(ModelNode from, ModelNode to, Beacon beacon) {
    if (!to.isRunning || to.restartAt != Long.MAX_VALUE || !passes(from, to)) {
      return;
    }
    if (to.quarantined.contains(from.self)) {
      if (to.isAwake() && passes(to, from)) {
        from.complain(to.address, now);
      }
    } else {
      to.inbox.add(beacon);
    }
  }

  /** Pekko's questions to the seeds, and what follows from the answers. */
  private void ask(ModelNode node) {
    int silent = 0;
    for (String seed : node.seeds) {
      ModelNode other = nodes.get(seed);
      if (other == node) {
        continue;
      }
      boolean answers =
          other.isAwake()
              && other.restartAt == Long.MAX_VALUE
              && passes(node, other)
              && passes(other, node)
              && !other.quarantined.contains(node.self)
              && !node.quarantined.contains(other.self);
      silent += answers ? 0 : 1;
      if (answers && other.cluster != null && other.cluster.members.get(other.self) != null) {
        node.askingSince = now;
        if (other.cluster.members.get(other.self) != Stage.GOING && other.cluster.join(node.self)) {
          node.cluster = other.cluster;
        }
        return;
      }
    }
    boolean forms = node.seeds.get(0).equals(node.address);
    if (forms && (silent == 0 || now - node.askingSince >= QUESTIONS)) {
      node.cluster = new ModelCluster();
      node.cluster.members.put(node.self, Stage.UP);
    }
  }

  @Override
  public String toString() {
    return "%d ms, voters %s, cuts %s%n%s"
        .formatted(
            now,
            voters,
            cuts,
            nodes.values().stream().map(ModelNode::toString).collect(Collectors.joining("\n")));
  }
}
