package dev.troupe.app.node;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.local.NodeLauncher;
import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.UniqueAddress;
import scala.Option;

/** Nodes of a cluster without processes of their own, so that a test can reach into them. */
public final class NodesInThisJvm {

  private static final Duration LIMIT = dilated(Duration.ofSeconds(60));

  /**
   * Filling the journal's files is much of a node's start, and heartbeats are most of what it does
   * while it waits.
   */
  private static final Config CHEAPER =
      ConfigFactory.parseString(
          """
          troupe.journal { reserve-bytes = 4 MiB, segment-bytes = 8 MiB }
          troupe.raft {
            heartbeat-interval = 250 ms
            election-timeout-min = 1000 ms
            election-timeout-max = 1500 ms
          }
          """);

  private final SortedMap<Integer, NodeRuntime> nodes = new TreeMap<>();
  private final SortedMap<Integer, CompletableFuture<Void>> lives = new TreeMap<>();
  private final List<String> said = new CopyOnWriteArrayList<>();
  private final LocalCluster cluster;
  private final PlayedServices.Factory factory;

  /** Starts so many, and waits until all are ready. */
  public NodesInThisJvm(Path folder, int count, PlayedServices.Factory factory) {
    this(new ClusterFile(folder, count, Ports.freeBase(count + 1), Optional.empty()), factory);
    for (int node = 0; node < count; node++) {
      start(node);
    }
    awaitServing();
    Unhurried.until(
        () -> {
          throwWhatEndedANode();
          return cluster.view().nodes().stream().allMatch(NodeView::ready);
        });
  }

  private NodesInThisJvm(ClusterFile file, PlayedServices.Factory factory) {
    this.factory = factory;
    cluster = new LocalCluster(file, new NodeLauncher(Optional.empty()));
    file.places().forEach(place -> NodeConfigWriter.write(file, place));
  }

  /** Prepares so many, for {@link #start}. */
  public static NodesInThisJvm prepare(Path folder, int count, PlayedServices.Factory factory) {
    return new NodesInThisJvm(
        new ClusterFile(folder, count, Ports.freeBase(count + 1), Optional.empty()), factory);
  }

  /** Settings for all nodes of a folder, to be written before they start. */
  public static void configure(Path folder, String settings) {
    try {
      Files.writeString(folder.resolve(NodeConfigWriter.COMMON_FILE), settings);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Prepares voters, and behind them workers. */
  public static NodesInThisJvm prepare(Path folder, int voters, int workers) {
    int base = Ports.freeBase(voters + workers + 1);
    return new NodesInThisJvm(
        new ClusterFile(folder, voters, base, Optional.empty()).withWorkers(workers),
        AllServices::start);
  }

  /** Starts one of them, for the first time or again. */
  public void start(int node) {
    begin(node, places().get(node));
  }

  /**
   * Starts them all, and waits as {@code up} does. A node is ready as soon as its store is, which
   * may be before its other services are, and before it knows the other nodes.
   */
  public void up() {
    for (int node = 0; node < places().size(); node++) {
      start(node);
    }
    awaitServing();
    cluster.awaitReady(Map.of(), LIMIT.multipliedBy(2));
  }

  /** To ask a port that is not open yet costs a search through all sockets of the machine. */
  private void awaitServing() {
    Await.until(
        () -> {
          throwWhatEndedANode();
          return places().stream().map(Place::name).allMatch(said::contains);
        });
  }

  private void throwWhatEndedANode() {
    lives.values().forEach(life -> life.getNow(null));
  }

  /** A node's settings, with cheaper values for those that it leaves at their defaults. */
  public static Config load(Path file) {
    Config config = NodeConfig.load(file);
    for (var cheaper : CHEAPER.entrySet()) {
      if (config.getValue(cheaper.getKey()).origin().resource() != null) {
        config = config.withValue(cheaper.getKey(), cheaper.getValue());
      }
    }
    return config;
  }

  public void begin(int index, Place place) {
    var config = load(place.configFile());
    NodeRuntime node =
        new NodeRuntime(config, NodeSettings.of(config), factory, chosen -> said.add(place.name()));
    nodes.put(index, node);
    lives.put(index, CompletableFuture.runAsync(() -> run(node), task -> new Thread(task).start()));
  }

  /** Starts one more, which waits to be added to the groups of the others. */
  public Place join() throws IOException {
    ClusterFile file = cluster.file();
    ClusterFile larger =
        new ClusterFile(file.data(), file.nodes() + 1, file.basePort(), Optional.empty());
    Place place = larger.places().get(file.nodes());
    NodeConfigWriter.write(larger, place);
    Files.writeString(place.configFile(), "\ntroupe.node.joins = on\n", StandardOpenOption.APPEND);
    begin(file.nodes(), place);
    Await.until(() -> said.contains(place.name()));
    return place;
  }

  /** Puts there what commands look for in the cluster's folder. */
  public void remember() {
    cluster.file().write();
  }

  private static void run(NodeRuntime node) {
    try {
      node.run();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Ends them all in good order. */
  public void stop() throws Exception {
    nodes.values().forEach(NodeRuntime::stop);
    for (CompletableFuture<Void> life : lives.values()) {
      life.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
    assertThat(cluster.view().exitCode()).isEqualTo(4);
  }

  /** Ends one of them in good order. */
  public void stop(int node) throws Exception {
    nodes.get(node).stop();
    lives.get(node).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** The names of the nodes that said that they serve, once for each time. */
  List<String> said() {
    return said;
  }

  public List<Place> places() {
    return cluster.file().places();
  }

  public ActorSystem<?> system(int node) {
    return nodes.get(node).current().orElseThrow().system();
  }

  /** The same, if there is one just now. */
  Optional<ActorSystem<?>> anySystem(int node) {
    return nodes.get(node).current().map(NodeSystem::system);
  }

  /** The node that leads the store, as soon as one does. */
  public int leader() {
    return Await.value("a leader", LIMIT, this::anyLeader, OptionalInt::isPresent).getAsInt();
  }

  /** The same, if one does just now. */
  public OptionalInt anyLeader() {
    List<String> names = places().stream().map(Place::name).toList();
    return cluster
        .view()
        .leader(ClusterView.STORE)
        .map(name -> OptionalInt.of(names.indexOf(name)))
        .orElse(OptionalInt.empty());
  }

  /** One node takes another one out of the cluster. */
  public void down(int by, int node) {
    awaitMember(by, node);
    Cluster.get(system(by))
        .manager()
        .tell(new Down(Cluster.get(system(node)).selfMember().address()));
  }

  /**
   * The store serves before the cluster has come together; who is no member cannot be taken out.
   */
  private void awaitMember(int by, int node) {
    var address = Cluster.get(system(node)).selfMember().uniqueAddress();
    Await.until(
        () -> {
          for (Member member : Cluster.get(system(by)).state().getMembers()) {
            if (member.uniqueAddress().equals(address) && member.status() == MemberStatus.up()) {
              return true;
            }
          }
          return false;
        });
  }

  /** One node will not speak with this ActorSystem of another one any more. */
  public void quarantine(int by, int node) {
    awaitMember(by, node);
    var member = Cluster.get(system(node)).selfMember();
    UniqueAddress address = new UniqueAddress(member.address(), member.uniqueAddress().longUid());
    var provider = (RemoteActorRefProvider) system(by).classicSystem().provider();
    provider.quarantine(address.address(), Option.apply(address.uid()), "a test says so");
  }

  /** Waits until a node is ready in its so-manyth ActorSystem. */
  public void awaitReady(int node, int generation) {
    Unhurried.until(
        () -> {
          NodeView view = view(node);
          return generation(view) == generation && view.ready();
        });
  }

  public int generation(int node) {
    return generation(view(node));
  }

  private static int generation(NodeView view) {
    return view.status().map(json -> json.path("generation").asInt()).orElse(0);
  }

  private NodeView view(int node) {
    return new StatusClient().ask(List.of(places().get(node))).get(0);
  }
}
