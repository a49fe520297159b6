package dev.troupe.frangipani.nio;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.NodeWorld;
import dev.troupe.net.peer.AllowedAccounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.spi.FileSystemProvider;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A workstation with an actor system and a lane of its own, which ends with the JVM at the latest.
 */
final class StandaloneMount {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneMount.class);

  /** A guest in its JVM. Pekko's own hooks would stop the workstation before it has written. */
  private static final String GUEST =
      """
      pekko.actor.provider = local
      pekko.daemonic = on
      pekko.jvm-exit-on-fatal-error = off
      pekko.jvm-shutdown-hooks = off
      pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
      pekko.library-extensions = []
      pekko.loglevel = WARNING
      pekko.log-dead-letters = off
      """;

  private final Thread atExit = new Thread(this::onExit, "frangipani-unmount");
  private final ActorSystem<Void> system;
  private final Duration exitGrace;
  private DataLane lane;
  private FrangipaniFileSystem fileSystem;

  private StandaloneMount(Config config, Duration exitGrace) {
    this.exitGrace = exitGrace;
    system = ActorSystem.create(Behaviors.empty(), "frangipani", config);
  }

  /** Does not wait for the servers. */
  static FrangipaniFileSystem start(FileSystemProvider provider, MountOptions options) {
    Config config = config(options);
    FrangipaniSettings settings = FrangipaniSettings.of(config);
    StandaloneMount mount = new StandaloneMount(config, settings.workstation().exitGrace());
    try {
      return mount.connect(provider, options, settings);
    } catch (RuntimeException e) {
      mount.stop();
      throw e;
    }
  }

  /** Of the program's configuration only ours counts: its Pekko may be a member of a cluster. */
  private static Config config(MountOptions options) {
    ClassLoader loader = StandaloneMount.class.getClassLoader();
    Config program = ConfigFactory.load(loader);
    return options
        .settings()
        .withFallback(ConfigFactory.parseString(GUEST))
        .withFallback(program.withOnlyPath("troupe.frangipani"))
        .withFallback(program.withOnlyPath("troupe.net"))
        .withFallback(program.withOnlyPath(AllowedAccounts.SETTING))
        .withFallback(ConfigFactory.defaultReference(loader));
  }

  private FrangipaniFileSystem connect(
      FileSystemProvider provider, MountOptions options, FrangipaniSettings settings) {
    LaneSettings self = LaneSettings.client("workstation-" + UUID.randomUUID());
    lane = DataLane.open(system, options.tls().map(self::withTls).orElse(self));
    NodeWorld world = NodeWorld.real(lane, options::nodes);
    FrangipaniClient client =
        options
            .snapshot()
            .map(name -> FrangipaniClient.mountSnapshot(system, settings, world, name))
            .orElseGet(() -> FrangipaniClient.mount(system, settings, world));
    fileSystem = new FrangipaniFileSystem(provider, options.authority(), client, this::stop);
    Runtime.getRuntime().addShutdownHook(atExit);
    return fileSystem;
  }

  /** Hooks run side by side, and that of a database may still be closing its files. */
  private void onExit() {
    long since = System.nanoTime();
    do {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    } while (fileSystem.hasWriters() && System.nanoTime() - since < exitGrace.toNanos());
    try {
      fileSystem.close();
    } catch (IOException e) {
      // The JVM prints it, also when the program's logging has ended.
      throw new UncheckedIOException(fileSystem + " has lost changes", e);
    }
  }

  private void stop() {
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException exiting) {
      LOG.debug("{} ends with the JVM", fileSystem);
    }
    if (lane != null) {
      lane.close();
    }
    system.terminate();
  }
}
