package dev.troupe.bench.tx;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.bench.drive.FreePorts;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.tx.Coordinator;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxNode;
import dev.troupe.tx.TxSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;

/** Applications with a coordinator, all in this JVM, each with its own ActorSystem and folder. */
final class Applications implements AutoCloseable {
  private static final int MEMBERS = 3;

  /** A cold JVM's first transactions are slow, and a stall belongs among the latencies. */
  private static final String PATIENT = "troupe.tx.time-limit = 60s";

  /** An application without a cluster, whose coordinator is on its local journal. */
  record Single(ActorSystem<?> system, TxSetup setup) {
    Site site(String name) {
      return new Site(name, setup.coordinator().hosts());
    }
  }

  private final Path folder;
  private final List<ActorSystem<?>> systems = new CopyOnWriteArrayList<>();

  Applications(Path folder) {
    this.folder = folder;
  }

  Single single() {
    ActorSystem<?> system =
        start(
            "troupe.journal.dir",
            "pekko.persistence { journal.plugin = troupe.journal, snapshot-store.plugin = troupe.snapshot-store }");
    DataLane lane = DataLane.open(system, LaneSettings.server("bank", "127.0.0.1", 0));
    system.classicSystem().registerOnTermination(lane::close);
    TxSetup setup = TxSetup.of(system, lane, Site.at("coordinator", lane.address("tx")));
    system.systemActorOf(Coordinator.create(setup), "coordinator", Props.empty());
    return new Single(system, setup);
  }

  /** Three voters of a Pekko cluster, with Raft's direct connections or without. */
  List<TxNode> group(List<String> tables, boolean direct) throws IOException {
    return members("troupe.raft.lane.enabled = %s\ntroupe.tx.tables = %s".formatted(direct, tables))
        .stream()
        .map(TxNode::get)
        .toList();
  }

  /** Three voters of a Pekko cluster, with these further settings. */
  List<ActorSystem<?>> members(String more) throws IOException {
    List<Integer> ports = FreePorts.find(MEMBERS);
    String voters =
        IntStream.range(0, MEMBERS)
            .mapToObj(i -> "n%s = \"127.0.0.1:%s\"".formatted(i + 1, ports.get(i)))
            .collect(Collectors.joining(", "));
    List<ActorSystem<?>> members = new ArrayList<>();
    for (int port : ports) {
      String settings =
          """
          include "troupe-cluster"
          pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %s }
          pekko.cluster.jmx.enabled = off
          troupe.cluster.voters { %s }
          troupe.raft.membership.founding-wait = forever
          %s
          """
              .formatted(port, voters, more);
      members.add(start("troupe.cluster.data", settings));
    }
    // Only now, or a connection or a data port of one member could take the port of the next.
    Join first = new Join(members.get(0).address());
    members.forEach(member -> Cluster.get(member).manager().tell(first));
    return members;
  }

  private ActorSystem<?> start(String folderKey, String settings) {
    Config place =
        ConfigFactory.parseMap(
            Map.of(folderKey, folder.resolve("app" + systems.size()).toString()));
    Config own = ConfigFactory.parseString(settings + "\n" + PATIENT);
    ActorSystem<?> system =
        ActorSystem.create(Behaviors.empty(), "bank", ConfigFactory.load(place.withFallback(own)));
    systems.add(system);
    return system;
  }

  @Override
  public void close() {
    systems.forEach(ActorSystem::terminate);
    systems.forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
  }
}
