package dev.troupe.frangipani;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.frangipani.lock.LockServer;
import dev.troupe.frangipani.petal.FolderStore;
import dev.troupe.frangipani.petal.PetalManager;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.NodeWorld;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Three Petal servers, their manager and the lock server in this JVM, on real sockets and folders.
 */
public final class TestVolume implements AutoCloseable {
  private final ActorSystem<Void> system;
  private final List<DataLane> lanes = new ArrayList<>();
  private final List<Address> nodes = new CopyOnWriteArrayList<>();

  public TestVolume(Path folder, String hocon) {
    Config journal =
        ConfigFactory.parseMap(
            Map.of(
                "troupe.journal.dir",
                folder.resolve("journal").toString(),
                "troupe.frangipani.workstation.rescue-folder",
                folder.resolve("rescue").toString(),
                PetalServer.DISK_DISPATCHER + ".thread-pool-executor.fixed-pool-size",
                "3",
                "pekko.persistence.journal.plugin",
                "troupe.journal",
                "pekko.persistence.snapshot-store.plugin",
                "troupe.snapshot-store"));
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "volume",
            ConfigFactory.load(ConfigFactory.parseString(hocon).withFallback(journal)));
    FrangipaniSettings settings = FrangipaniSettings.of(system.settings().config());
    for (String name : List.of("n1", "n2", "n3")) {
      NodeWorld world = world(LaneSettings.server(name, "127.0.0.1", 0));
      nodes.add(world.network().register("nobody", Object.class, system.ignoreRef()));
      system.systemActorOf(
          PetalServer.create(
              settings.petal(), world, () -> FolderStore.open(folder.resolve(name)), status -> {}),
          name,
          Props.empty());
      if (nodes.size() == 3) {
        system.systemActorOf(
            PetalManager.create(settings.petal(), world.network(), nodes::size),
            PetalMessage.MANAGER,
            Props.empty());
        system.systemActorOf(
            LockServer.create(settings.lock(), world, Runnable::run, status -> {}),
            LockServer.NAME,
            Props.empty());
      }
    }
  }

  private NodeWorld world(LaneSettings self) {
    DataLane lane = DataLane.open(system, self);
    lanes.add(lane);
    return NodeWorld.real(lane, () -> nodes);
  }

  public ActorSystem<?> system() {
    return system;
  }

  public List<Address> nodes() {
    return nodes;
  }

  /** One more workstation. */
  public FrangipaniClient mount() {
    return FrangipaniClient.mount(system, world(LaneSettings.client("w" + lanes.size())));
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    lanes.forEach(DataLane::close);
  }
}
