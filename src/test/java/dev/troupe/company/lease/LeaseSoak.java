package dev.troupe.company.lease;

import static dev.troupe.company.lease.LeaseNode.SHARD_LEASES;
import static dev.troupe.company.lease.LeaseNode.SINGLETON_LEASE;
import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.lease.Resource.Act;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pekko's Cluster Singleton, Cluster Sharding and Split Brain Resolver on the Raft lease, in three
 * JVMs whose network is cut and of which one is frozen. "The holder" is the singleton's process.
 */
@Tag("soak")
@Tag("journal")
@Tag("processes")
class LeaseSoak {
  private static final Duration LIMIT = dilated(Duration.ofSeconds(90));

  private final Resource resource = new Resource();
  private final Views views = new Views();
  private Network network;
  private Server server;
  private Nodes nodes;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    network = new Network();
    server = new Server(resource, views);
    nodes = new Nodes(folder, network, server.port());
  }

  @AfterEach
  void close() throws IOException {
    nodes.close();
    server.close();
    network.close();
  }

  @Test
  void oneHolderAndOneClusterThroughCutsAndAFreeze() throws Exception {
    restore();
    play("holder isolated", () -> isolate(holder()));
    play("holder frozen", () -> freeze(holder()));
    play("another node isolated", () -> isolate(another()));
    play("one link cut", () -> cutLink(holder(), another()));
    play("one direction cut", () -> deafen(holder()));
    play("all cut from all", this::cutAll);
    assertThat(refusedSince(0)).isNotEmpty();
  }

  /** The fault returns what it has seen, once the resolver has dealt with it. */
  private void play(String name, Callable<String> fault) throws Exception {
    long began = System.nanoTime();
    int mark = resource.mark();
    Act before = singletonsLastWrite();
    Set<String> downed = new TreeSet<>(nodes.alive());
    String seen = fault.call();
    downed.removeAll(nodes.alive());
    restore();
    resource.judge();
    views.judge();
    Act after = singletonsLastWrite();
    System.out.printf(
        "%s: %s; downed %s, resolver's lease %s; singleton %s (token %s) -> %s (token %s);"
            + " %s of %s acts refused; three nodes work after %s%n",
        name,
        seen,
        downed,
        views.takeResolvers(),
        before.process(),
        before.token(),
        after.process(),
        after.token(),
        refusedSince(mark).size(),
        resource.mark() - mark,
        timeSince(began));
  }

  private String isolate(String process) throws InterruptedException {
    int node = nodes.nodeOf(process);
    Set<String> others = allBut(process);
    network.cut((from, to) -> from == node || to == node);
    String seen = awaitTakeover(others);
    assertThat(awaitSurvivors()).isEqualTo(others);
    return seen;
  }

  /**
   * Frozen in the midst of an act of its singleton and of its entity, until both have successors.
   */
  private String freeze(String process) throws InterruptedException {
    Set<String> others = allBut(process);
    resource.delayReadsOf(process);
    await("singleton and entity have read", () -> resource.delayedLeases().size() == 2);
    nodes.jvm(process).sigstop();
    Set<String> leases = resource.delayedLeases();
    resource.endDelay();
    String seen = awaitTakeover(others);
    int mark = resource.mark();
    nodes.jvm(process).sigcont();
    assertThat(awaitSurvivors()).isEqualTo(others);
    assertThat(refusedSince(mark))
        .as("the stale writes of " + process)
        .filteredOn(act -> act.write() && act.process().equals(process))
        .extracting(Act::lease)
        .containsExactlyInAnyOrderElementsOf(leases);
    return seen + ", then it wakes and writes";
  }

  /** Pekko downs both ends, and may down the third node, so the group loses its majority. */
  private String cutLink(String one, String other) throws InterruptedException {
    Set<Integer> ends = Set.of(nodes.nodeOf(one), nodes.nodeOf(other));
    network.cut((from, to) -> ends.equals(Set.of(from, to)));
    return "between %s and %s, survivors %s".formatted(one, other, awaitSurvivors());
  }

  /** The others still hear its gossip, so Pekko may down them too as indirectly connected. */
  private String deafen(String process) throws InterruptedException {
    int node = nodes.nodeOf(process);
    network.cut((from, to) -> to == node);
    Set<String> survivors = awaitSurvivors();
    assertThat(survivors).doesNotContain(process);
    if (survivors.size() == 2) {
      awaitWork(survivors);
    }
    return "%s hears nobody, survivors %s".formatted(process, survivors);
  }

  private String cutAll() throws InterruptedException {
    network.cut((from, to) -> true);
    assertThat(awaitSurvivors()).as("survivors, though no node can acquire a lease").isEmpty();
    return "no survivor";
  }

  private String awaitTakeover(Set<String> majority) throws InterruptedException {
    long began = System.nanoTime();
    await(
        "one of " + majority + " holds the resolver's lease",
        () -> majority.stream().anyMatch(process -> views.of(process).resolving()));
    awaitWork(majority);
    return "the others do all work after " + timeSince(began);
  }

  /** A downed node ends its process by itself. Two surviving clusters would never end this wait. */
  private Set<String> awaitSurvivors() throws InterruptedException {
    await(
        "downed nodes have ended, and the rest is one cluster",
        () -> nodes.alive().size() < Network.NODES.size() && views.oneCluster(nodes.alive()));
    return nodes.alive();
  }

  private void awaitWork(Set<String> processes) throws InterruptedException {
    int mark = resource.mark();
    await(
        "the singleton and all entities write from " + processes,
        () ->
            resource.lastWrites(mark).values().stream()
                    .filter(act -> processes.contains(act.process()))
                    .count()
                == 1 + SHARD_LEASES.size());
  }

  private void restore() throws IOException, InterruptedException {
    network.heal();
    nodes.startMissing();
    Set<String> all = nodes.alive();
    await("three nodes are one cluster", () -> views.oneCluster(all));
    awaitWork(all);
    await("each node has a shard", () -> shardHolders().containsAll(all));
    // Else the next fault could find it with another node than the one that has to decide.
    await(
        "the resolver has released its lease",
        () -> all.stream().noneMatch(process -> views.of(process).resolving()));
  }

  private List<String> shardHolders() {
    Map<String, Act> last = resource.lastWrites(0);
    return SHARD_LEASES.stream().map(lease -> last.get(lease).process()).toList();
  }

  private Act singletonsLastWrite() {
    return resource.lastWrites(0).get(SINGLETON_LEASE);
  }

  private String holder() {
    return singletonsLastWrite().process();
  }

  private String another() {
    return allBut(holder()).iterator().next();
  }

  private Set<String> allBut(String process) {
    Set<String> others = new TreeSet<>(nodes.alive());
    others.remove(process);
    return others;
  }

  private List<Act> refusedSince(int mark) {
    return resource.since(mark).stream().filter(act -> !act.accepted()).toList();
  }

  private void await(String what, BooleanSupplier condition) {
    try {
      Await.until(
          what,
          LIMIT,
          () -> {
            views.judge();
            return condition.getAsBoolean();
          });
    } catch (AssertionError failed) {
      resource.judge();
      throw new AssertionError(
          "%s%nalive: %s%nviews: %s%nlast writes: %s%nlogs: %s"
              .formatted(what, nodes.alive(), views, resource.lastWrites(0).values(), Nodes.LOGS),
          failed);
    }
  }

  private static String timeSince(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - nanos) / 1e9);
  }
}
