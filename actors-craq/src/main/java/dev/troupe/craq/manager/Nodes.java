package dev.troupe.craq.manager;

import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Chain.Copy;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.CraqMessage.Heartbeat;
import dev.troupe.craq.protocol.CraqMessage.Report;
import dev.troupe.craq.protocol.CraqMessage.Sign;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What one run of the manager has heard from the nodes, and which leases it has granted. */
final class Nodes {
  /** Leases after which a node may join again that has stalled a chain or failed to copy one. */
  private static final int BARRED_LEASES = 10;

  /** Leases for which the nodes may follow each other when the whole cluster starts. */
  private static final int START_LEASES = 10;

  /** Leases for which new chains wait for all nodes, which is less than a call's usual timeout. */
  private static final int FOUNDING_LEASES = 5;

  /** Leases for which new chains wait for most nodes. */
  private static final int MAX_FOUNDING_LEASES = 25;

  /** One storage on one node. */
  static final class Node {
    final String name;
    final long storage;

    /** Null for a member that this run has not heard of. */
    Heartbeat last;

    private long heardAt;
    private long leasedAt;
    private long steadySince;
    private long askingSince;

    private Node(String name, long storage, long now) {
      this.name = name;
      this.storage = storage;
      heardAt = now;
      leasedAt = now;
      steadySince = now;
      askingSince = now;
    }

    boolean isFull() {
      return last != null && last.full();
    }
  }

  private record Id(String name, long storage) {}

  private record Bar(String accuser, long at) {}

  private final CraqSettings settings;
  private final long lease;
  private final long leaseEnd;
  private final Predicate<String> isSuspected;
  private final Map<Id, Node> nodes = new LinkedHashMap<>();
  private final Map<String, Bar> barred = new TreeMap<>();
  private long now;
  private boolean someoneRanBefore;

  /** An earlier run may have granted each member a lease just now. */
  Nodes(CraqSettings settings, Configuration stored, Predicate<String> isSuspected, long now) {
    this.settings = settings;
    this.lease = settings.lease().toNanos();
    // A quarter more covers a node's clock that is a tenth slow, and this one a tenth fast.
    this.leaseEnd = Math.max(lease, stored.longestLeaseNanos()) * 5 / 4;
    this.isSuspected = isSuspected;
    this.now = now;
    stored.chains().stream()
        .flatMap(chain -> chain.membersAndJoiner().stream())
        .forEach(copy -> node(copy.node(), copy.storage()));
  }

  private Node node(String name, long storage) {
    return nodes.computeIfAbsent(new Id(name, storage), id -> new Node(name, storage, now));
  }

  /** All answers hold for this time. */
  void at(long time) {
    now = time;
  }

  /** The manager is about to grant a lease. */
  void heard(Heartbeat beat) {
    Node node = node(beat.node(), beat.storage());
    if (!isAlive(node)) {
      node.steadySince = now;
    }
    if (node.last == null || isLongAgo(node.heardAt)) {
      node.askingSince = now;
    }
    someoneRanBefore |= node.last == null && beat.version() >= 0;
    node.last = beat;
    node.heardAt = now;
    if (beat.leased()) {
      node.leasedAt = now;
    }
  }

  /**
   * Whether all nodes have started anew, and a member that is missing may be only a little late.
   */
  boolean expectsMore(long startedAt) {
    return !someoneRanBefore
        && now - startedAt < START_LEASES * lease
        && nodes.values().stream().anyMatch(node -> node.last == null);
  }

  /** Whether chains that would lack members should not be founded yet. */
  boolean expectsFounders(int expected, long startedAt) {
    long alive = nodes.values().stream().filter(this::isAlive).count();
    int leases = 2 * alive > expected ? FOUNDING_LEASES : MAX_FOUNDING_LEASES;
    return alive < expected && now - startedAt < leases * lease;
  }

  /** Whether time alone changes no decision before the next heartbeats come. */
  boolean areCalm() {
    return barred.isEmpty()
        && nodes.values().stream()
            .allMatch(node -> isSteady(node) && now - node.leasedAt < lease / 2);
  }

  /** Whether it differs from the node's last one in anything that may change a settled chain. */
  boolean isNews(Heartbeat beat) {
    Heartbeat last = node(beat.node(), beat.storage()).last;
    if (last == null
        || last.incarnation() != beat.incarnation()
        || last.reports().size() != beat.reports().size()) {
      return true;
    }
    for (int chain = 0; chain < beat.reports().size(); chain++) {
      Report report = beat.reports().get(chain);
      if (report.sign() != Sign.NONE || report.state() != last.reports().get(chain).state()) {
        return true;
      }
    }
    return false;
  }

  void forgetOld() {
    long kept = Math.max(leaseEnd, settings.replaceAfter().toNanos());
    nodes.values().removeIf(node -> now - node.heardAt > kept);
    barred.keySet().removeIf(name -> !isBarred(name));
  }

  /** Whether all leases have ended that were granted until this time. */
  boolean leasesEndedSince(long time) {
    return now - time > leaseEnd;
  }

  /** Whether a whole lease has passed since this time. */
  boolean isLongAgo(long time) {
    return now - time > lease;
  }

  boolean hasLeaseEnded(Copy copy) {
    Node node = find(copy);
    return node == null || leasesEndedSince(node.heardAt);
  }

  /** Whether it asks for leases, and has got none for long. */
  boolean isDeaf(Copy copy) {
    Node node = find(copy);
    return node != null
        && !isLongAgo(node.heardAt)
        && leasesEndedSince(node.askingSince)
        && leasesEndedSince(node.leasedAt);
  }

  /** Whether it has just come back, and has had no time to answer its predecessor. */
  boolean isJustBack(Copy copy) {
    Node node = find(copy);
    return node != null && !isLongAgo(node.askingSince);
  }

  boolean isAlive(Node node) {
    return node != null && node.last != null && node.last.leased() && !isLongAgo(node.leasedAt);
  }

  /**
   * Whether it has been alive for a whole lease. After a pause of the manager or a loss of power,
   * the first node that is back must not get the others removed.
   */
  boolean isSteady(Node node) {
    return isAlive(node) && isLongAgo(node.steadySince);
  }

  /** Null if there is none. */
  Node find(Copy copy) {
    return nodes.get(new Id(copy.node(), copy.storage()));
  }

  /** The last one, of whatever epoch. */
  Report lastReport(Copy copy, Chain chain) {
    Node node = find(copy);
    boolean has = node != null && node.last != null && chain.number() < node.last.reports().size();
    return has ? node.last.reports().get(chain.number()) : Report.NONE;
  }

  /** Empty unless it is of the chain's epoch. */
  Optional<Report> report(Copy copy, Chain chain) {
    return Optional.of(lastReport(copy, chain)).filter(report -> report.epoch() == chain.epoch());
  }

  /** By name, the storage that was heard last. */
  Map<String, Node> byName() {
    Map<String, Node> newest = new TreeMap<>();
    for (Node node : nodes.values()) {
      newest.merge(node.name, node, (one, other) -> other.heardAt - one.heardAt >= 0 ? other : one);
    }
    return newest;
  }

  /** A disk that has been replaced does not count. */
  List<String> full() {
    return byName().values().stream().filter(Node::isFull).map(node -> node.name).toList();
  }

  /** Without an accuser the fault is surely this node's, so those that it has accused are free. */
  void bar(String node, String accuser) {
    if (accuser.isEmpty()) {
      barred.values().removeIf(bar -> bar.accuser().equals(node));
    }
    barred.put(node, new Bar(accuser, now));
  }

  /** Beyond its time a bar lasts while the cluster's failure detector shows a broken link. */
  boolean isBarred(String node) {
    Bar bar = barred.get(node);
    return bar != null && (now - bar.at() < BARRED_LEASES * lease || isSuspected.test(node));
  }

  /** Whether this node has already got a third one removed. */
  boolean hasAccusedAnother(String accuser, String accused) {
    return barred.entrySet().stream()
        .anyMatch(bar -> bar.getValue().accuser().equals(accuser) && !bar.getKey().equals(accused));
  }
}
