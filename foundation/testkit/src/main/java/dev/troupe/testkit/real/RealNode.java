package dev.troupe.testkit.real;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.kryo.LinkConditions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.ClusterCommand;

/**
 * One node of a {@link RealCluster}: an ActorSystem with Artery and Pekko Cluster, a port and a
 * folder of its own.
 */
public final class RealNode {
  private static final Duration END = Duration.ofSeconds(30);

  private final String name;
  private final String systemName;
  private final int port;
  private final Path dataFolder;
  private final Config config;
  private final Function<RealNodeContext, Config> configOfNode;
  private final Function<RealNodeContext, Behavior<?>> root;
  private ActorSystem<Object> system;
  private ClassLoader classes = Thread.currentThread().getContextClassLoader();
  private int lives;

  RealNode(
      String name,
      String systemName,
      int port,
      Path dataFolder,
      Config config,
      Function<RealNodeContext, Config> configOfNode,
      Function<RealNodeContext, Behavior<?>> root) {
    this.name = name;
    this.systemName = systemName;
    this.port = port;
    this.dataFolder = dataFolder;
    this.config = config;
    this.configOfNode = configOfNode;
    this.root = root;
  }

  /** Its name in the test. */
  public String name() {
    return name;
  }

  /** Its Artery port, the same in all its lives. */
  public int port() {
    return port;
  }

  /** Its folder, the same in all its lives. */
  public Path dataFolder() {
    return dataFolder;
  }

  /** Its address in the cluster. */
  public Address address() {
    return Address.apply("pekko", systemName, "127.0.0.1", port);
  }

  /** Whether it was started and neither stopped nor crashed. */
  public boolean isUp() {
    return system != null;
  }

  /**
   * The running ActorSystem.
   *
   * @throws IllegalStateException if it is down
   */
  public ActorSystem<Object> system() {
    if (system == null) {
      throw new IllegalStateException("node " + name + " is down");
    }
    return system;
  }

  /** Its next starts take classes and settings from this loader. */
  @InternalApi
  public void useClasses(ClassLoader loader) {
    classes = loader;
  }

  @SuppressWarnings("unchecked")
  void start(ClusterCommand join, LinkConditions lanes, Consumer<ActorSystem<?>> beforeSending) {
    lives++;
    RealNodeContext context = new RealNodeContext(name, lives, dataFolder);
    Config own =
        ConfigFactory.empty()
            .withValue("pekko.remote.artery.canonical.port", ConfigValueFactory.fromAnyRef(port))
            .withValue(
                "troupe.testkit.real.data-folder",
                ConfigValueFactory.fromAnyRef(dataFolder.toString()))
            .withFallback(configOfNode.apply(context))
            .withFallback(config)
            .withFallback(ConfigFactory.defaultOverrides())
            .withFallback(ConfigFactory.defaultApplication(classes))
            .withFallback(ConfigFactory.defaultReferenceUnresolved(classes))
            .resolve(); // only now, as settings may follow from the node's folder
    Behavior<Object> behavior = (Behavior<Object>) root.apply(context);
    // The root and the caller both send, and either may be first.
    Behavior<Object> announced =
        Behaviors.setup(
            actor -> {
              beforeSending.accept(actor.getSystem());
              return behavior;
            });
    system =
        ActorSystem.create(
            announced, systemName, BootstrapSetup.create(own).withClassloader(classes).and(lanes));
    beforeSending.accept(system);
    Cluster.get(system).manager().tell(join);
  }

  /**
   * Leaves the cluster in order and ends.
   *
   * @throws TimeoutException if that takes more than 30 s
   */
  public void stop() throws TimeoutException {
    if (isUp()) {
      var end = CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason());
      system = null;
      await("stop", end.toCompletableFuture());
    }
  }

  /**
   * Ends without leaving the cluster: no coordinated shutdown; the others see it unreachable. What
   * one JVM cannot do is to keep its actors from seeing PostStop; for that there are simulated
   * nodes and real processes.
   *
   * @throws TimeoutException if that takes more than 30 s
   */
  public void crash() throws TimeoutException {
    if (isUp()) {
      beginCrash();
      ActorSystem<Object> ending = system;
      system = null;
      await("crash", ending.getWhenTerminated().toCompletableFuture());
    }
  }

  /** Does not wait for the end, and may be repeated. */
  void beginCrash() {
    // Else the end of Pekko's cluster actor begins all phases, beside the actors that still run.
    var unused =
        CoordinatedShutdown.get(system)
            .run(
                CoordinatedShutdown.unknownReason(),
                Optional.of(CoordinatedShutdown.PhaseActorSystemTerminate()));
    system.terminate();
  }

  private void await(String what, java.util.concurrent.CompletableFuture<Done> end)
      throws TimeoutException {
    try {
      end.orTimeout(END.toNanos(), TimeUnit.NANOSECONDS).join();
    } catch (CompletionException failure) {
      TimeoutException late =
          new TimeoutException(what + " of " + name + " did not end within " + END);
      late.initCause(failure);
      throw late;
    }
  }

  /**
   * Waits until this node's view of the cluster is as wanted, woken by the cluster's events.
   *
   * @throws TimeoutException if it is not within the limit; with the view that it has then
   */
  public void awaitView(Predicate<CurrentClusterState> wanted, Duration limit)
      throws TimeoutException {
    ClusterView.await(system(), wanted, limit);
  }
}
