package dev.troupe.app.client;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.routes.NodeAccounts;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.peer.AllowedAccounts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/**
 * Makes a command a process of its own on the data lane.
 *
 * @param nodes where the service may be; the first one has answered
 */
public record CommandLane(ActorSystem<Void> system, DataLane network, List<Address> nodes)
    implements AutoCloseable {
  /** What libraries would load for messages that no command sends; each costs time at the start. */
  private static final List<String> UNUSED =
      List.of(
          "troupe.kryo.modules",
          "pekko.actor.serializers",
          "pekko.actor.serialization-bindings",
          "pekko.library-extensions");

  private static final int LONGEST_USER = 32;

  /**
   * The library of settings keeps the defaults of one class loader at a time. So tests that run
   * commands and nodes in one JVM ask for the nodes' loader, or each would parse them anew.
   */
  private static final ClassLoader LOADER =
      Boolean.getBoolean("test.one-class-loader")
          ? CommandLane.class.getClassLoader()
          : new WithoutManifests(CommandLane.class.getClassLoader());

  /**
   * Shortens the start of a process that will {@link #open} one and log nothing. Call it first of
   * all.
   */
  public static void prepare() {
    System.setProperty("io.netty.jfr.enabled", "false");
    // Only names channels. Else Netty looks for a network card, and warns where there is a tunnel.
    System.setProperty("io.netty.machineId", "02:00:00:00:00:01");
    System.setProperty("slf4j.provider", NOP_FallbackServiceProvider.class.getName());
    System.setProperty("slf4j.internal.verbosity", "WARN");
    LoggerFactory.getILoggerFactory();
    // A job that runs in this process may bring an SLF4J of its own.
    System.clearProperty("slf4j.provider");
  }

  /** Begins to read the settings that {@link #open} needs. */
  public static void readDefaults() {
    // The library keeps the result. A failure comes again when it is asked.
    var unused = CompletableFuture.runAsync(() -> ConfigFactory.defaultReference(LOADER));
  }

  /**
   * @param role of the service, which also names its messages
   * @param actor what the service has on each of its nodes
   * @throws CommandFailure if no node answers, or none has the role
   */
  public static CommandLane open(KnownCluster cluster, String role, String actor) {
    // Reading the defaults of all libraries takes as long as finding the nodes.
    CompletableFuture<Config> config = CompletableFuture.supplyAsync(() -> config(role));
    DataPortAccess.requireAdministrator(cluster);
    List<Address> nodes = LaneNodes.of(cluster, role, actor);
    LaneSettings plain = LaneSettings.client(name(cluster));
    LaneSettings self = LaneNodes.tls(cluster).map(plain::withTls).orElse(plain);
    AllowedAccounts accounts = NodeAccounts.ofCluster(cluster.places().get(0));
    ConfigValue trusted =
        ConfigValueFactory.fromIterable(accounts.all() ? Set.of("*") : accounts.uids());
    ActorSystem<Void> system = start(config.join().withValue(AllowedAccounts.SETTING, trusted));
    return new CommandLane(system, DataLane.open(system, self), nodes);
  }

  /** It tells the audit log whose command this is. */
  private static String name(KnownCluster cluster) {
    String drawn = "client-" + UUID.randomUUID();
    return cluster.places().stream()
        .findFirst()
        .flatMap(CommandUser::of)
        .map(user -> user.substring(0, Math.min(user.indexOf(':'), LONGEST_USER)))
        .map(user -> Audit.clientName(drawn, user))
        .orElse(drawn);
  }

  /** Starts only the ActorSystem, for a command that needs it for streams. */
  public static ActorSystem<Void> start(String role) {
    return start(config(role));
  }

  private static ActorSystem<Void> start(Config config) {
    // Before there are threads that log: else SLF4J says on the terminal what it thinks of that.
    LoggerFactory.getILoggerFactory();
    return ActorSystem.create(
        Behaviors.empty(), "troupe-client", BootstrapSetup.create(config).withClassloader(LOADER));
  }

  static Config config(String role) {
    Config defaults = ConfigFactory.defaultReference(LOADER);
    Config messages = defaults.withOnlyPath("troupe.kryo.modules." + role);
    // Pekko adds the defaults of all libraries again, so the other modules are switched off by
    // name.
    Map<String, String> off = new HashMap<>();
    defaults.getObject("troupe.kryo.modules").keySet().forEach(name -> off.put(name, ""));
    for (String costly : UNUSED) {
      defaults = defaults.withoutPath(costly);
    }
    return messages
        .withFallback(ConfigFactory.parseResources(LOADER, "troupe-client.conf"))
        .withFallback(ConfigFactory.parseMap(off).atPath("troupe.kryo.modules"))
        .withFallback(defaults)
        .resolve();
  }

  @Override
  public void close() {
    network.close();
    system.terminate();
  }
}
