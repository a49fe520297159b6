package dev.troupe.frangipani.cluster;

import com.typesafe.config.Config;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.frangipani.petal.FolderStore;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.frangipani.petal.PetalStatus;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** A node's Petal server, and its retirement. */
final class NodeServer implements DataHolder {
  private static final int FEW = 3;
  private static final String OF_ARTERY = "pekko.remote.artery.advanced.use-dispatcher";
  private static final String CALLER_RUNS = "troupe.raft.remoting-dispatcher";

  private final ClusterNode node;
  private final Hints hints;
  private final Consumer<PetalStatus> watcher;
  private final Queue<CompletableFuture<Void>> awaitingEmpty = new ConcurrentLinkedQueue<>();
  private volatile boolean retiring;
  private volatile PetalStatus status = PetalStatus.STARTING;

  NodeServer(ClusterNode node, FrangipaniNode.Setup setup, Hints hints) {
    this.node = node;
    this.hints = hints;
    this.watcher = setup.watcher();
    Path folder = node.folder(FrangipaniNode.ROLE).resolve("petal");
    long keptFree = setup.settings().petal().keptFree();
    DiskAccount account =
        DiskBudget.of(node.system()).forData(FrangipaniNode.ROLE, folder, keptFree);
    node.system()
        .systemActorOf(
            PetalServer.create(
                setup.settings().petal(),
                NodeWorld.real(node.network(), this::manager),
                () -> new BudgetedStore(FolderStore.openAtFirstUse(folder), account, keptFree),
                this::onStatus),
            PetalServer.NAME,
            dispatcher(node.system().settings().config()));
    node.holdsData(FrangipaniNode.ROLE, this);
    node.announce(FrangipaniNode.ROLE);
  }

  /**
   * Where Artery's actors run on the threads that have work for them, so does the server. Its steps
   * never block, and most are cheaper than waking another thread.
   */
  private static DispatcherSelector dispatcher(Config config) {
    return config.getString(OF_ARTERY).equals(CALLER_RUNS)
        ? DispatcherSelector.fromConfig(CALLER_RUNS)
        : DispatcherSelector.defaultDispatcher();
  }

  /** The masters' node alone, as any other counts a heartbeat as a dropped message. */
  private List<Address> manager() {
    return hints.masters().map(List::of).orElseGet(this::guesses);
  }

  /**
   * Nobody knows the masters during an election. A manager that hears one heartbeat answers with a
   * map that names it.
   */
  private List<Address> guesses() {
    List<Directory.Node> others = new ArrayList<>(node.directory().playing(FrangipaniNode.ROLE));
    Collections.shuffle(others);
    return Stream.concat(
            status.map().manager().stream(),
            others.stream().limit(FEW).map(other -> other.address(PetalMessage.MANAGER)))
        .distinct()
        .toList();
  }

  private void onStatus(PetalStatus now) {
    watcher.accept(now);
    status = now;
    if (!awaitingEmpty.isEmpty()
        && now.map().epoch() > 0
        && partitions(now.map(), node.name()) == 0) {
      awaitingEmpty.forEach(it -> it.completeAsync(() -> null, node.system().executionContext()));
    }
  }

  PetalStatus status() {
    return status;
  }

  CompletionStage<Void> retire(Duration limit) {
    CompletableFuture<Void> empty = new CompletableFuture<>();
    awaitingEmpty.add(empty);
    beginRetiring();
    return empty
        .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((done, late) -> awaitingEmpty.removeIf(CompletableFuture::isDone))
        .exceptionallyCompose(
            late -> CompletableFuture.failedFuture(new TimeoutException(progress(node.name()))));
  }

  private void beginRetiring() {
    retiring = true;
    node.announce(AnnouncedRoster.RETIRING);
  }

  /** Another node is asked only for a dead one, whose partitions the manager moves by itself. */
  @Override
  public CompletionStage<Handover> retire(String leaving, boolean isAlone) {
    if (isAlone) {
      return CompletableFuture.completedFuture(
          Handover.refused(leaving + " has the only Petal server"));
    }
    if (leaving.equals(node.name())) {
      beginRetiring();
    }
    PetalMap map = status.map();
    return CompletableFuture.completedFuture(
        map.epoch() > 0 && partitions(map, leaving) == 0
            ? Handover.DONE
            : Handover.moving(progress(leaving)));
  }

  @Override
  public CompletionStage<?> keep(String staying) {
    return retiring && staying.equals(node.name())
        ? CompletableFuture.failedFuture(
            new IllegalStateException(staying + " takes partitions again only after a restart"))
        : CompletableFuture.completedFuture(null);
  }

  private String progress(String name) {
    PetalMap map = status.map();
    return map.epoch() == 0
        ? node.name() + " has no map of Petal"
        : "%s still has %s partitions; %s servers are up, and %s must stay"
            .formatted(
                name,
                partitions(map, name),
                map.servers().stream().filter(Server::up).count(),
                map.leastCopies());
  }

  private static long partitions(PetalMap map, String name) {
    return map.partitionsOn(server -> server.address().node().equals(name));
  }
}
