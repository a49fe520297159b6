package dev.troupe.tx;

import com.typesafe.config.Config;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.NodeClock;
import dev.troupe.tx.node.LocalSites;
import dev.troupe.tx.node.MemberRoutes;
import dev.troupe.tx.node.NameLease;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.XADataSource;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * One process that uses the coordinator of a Troupe cluster with the role {@code tx}. It needs no
 * journal and no Pekko cluster, and lives as long as its ActorSystem. Any thread may call.
 */
public final class TxApplication {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9-]{1,23}");
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:\\[([^\\]]+)]|([^\\s:,/@]+)):([1-9][0-9]{0,4})");

  /** No node has such a name, so none takes the application for a member. */
  private static final String AT_THE_NETWORK = "app/";

  private final String name;
  private final Address self;
  private final Site coordinator;
  private final LocalSites sites;

  private TxApplication(ActorSystem<?> system, String name, Address self, TxSetup setup) {
    this.name = name;
    this.self = self;
    this.coordinator = setup.coordinator();
    this.sites =
        new LocalSites(
            system,
            setup,
            () -> Transactions.connect(system, setup),
            stop ->
                CoordinatedShutdown.get(system)
                    .addTask(
                        CoordinatedShutdown.PhaseServiceStop(),
                        "troupe-tx-" + name,
                        () -> stop.get().thenApply(ended -> Done.done())));
  }

  /**
   * Does not wait for the cluster.
   *
   * @param self such as {@code LaneSettings.client("shop-1")}. The name has 1 to 23 letters, digits
   *     and '-'. The process keeps it over its restarts. If another process of this cluster runs
   *     under it, all transactions of this one are refused.
   * @param voters HOST:PORT of the data port of each voter, since the coordinator moves among them
   * @throws IllegalArgumentException if the name or an address is wrong
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static TxApplication connect(
      ClassicActorSystemProvider provider, LaneSettings self, List<String> voters) {
    if (!NAME.matcher(self.name()).matches()) {
      throw new IllegalArgumentException(
          "an application has a name of 1 to 23 letters, digits and '-', unlike '%s'"
              .formatted(self.name()));
    } else if (voters.isEmpty()) {
      throw new IllegalArgumentException("name the data port of each voter, as HOST:PORT");
    }
    ActorSystem<?> system = Adapter.toTyped(provider.classicSystem());
    Config config = system.settings().config();
    requireGuard(self, config);
    TxSettings settings = TxSettings.of(config);
    Site coordinator =
        new Site(
            MemberRoutes.COORDINATOR.name(),
            voters.stream().map(TxApplication::address).distinct().toList());
    String named = AT_THE_NETWORK + self.name();
    DataLane lane = open(system, new LaneSettings(named, self.listen(), self.tls()));
    SecureRandom random = new SecureRandom();
    String incarnation = Long.toHexString(random.nextLong());
    DataLane claims =
        open(system, new LaneSettings(named + "/" + incarnation, Optional.empty(), self.tls()));
    NameLease lease =
        new NameLease(
            new TxSetup(settings, claims, NodeClock.system(), random, coordinator), self.name());
    system.systemActorOf(lease.behavior(), "tx.lease." + incarnation, Props.empty());
    return new TxApplication(system, self.name(), lane.address(""), lease.guarding(lane));
  }

  private static DataLane open(ActorSystem<?> system, LaneSettings settings) {
    DataLane lane = DataLane.open(system, settings);
    system.classicSystem().registerOnTermination(lane::close);
    return lane;
  }

  private static Address address(String text) {
    Matcher parts = HOST_AND_PORT.matcher(text.strip());
    if (!parts.matches() || Integer.parseInt(parts.group(3)) > 65_535) {
      throw new IllegalArgumentException("'" + text + "' is not HOST:PORT of a voter's data port");
    }
    String host = parts.group(1) != null ? parts.group(1) : parts.group(2);
    return new Address("", host, Integer.parseInt(parts.group(3)), "");
  }

  /** Whoever reaches the port can end prepared branches. */
  private static void requireGuard(LaneSettings self, Config config) {
    if (self.listen().isEmpty()
        || self.tls().isPresent()
        || !config.getStringList("troupe.net.allowed-networks").isEmpty()) {
      return;
    }
    String host = self.listen().get().bindHost();
    try {
      if (!InetAddress.getByName(host).isLoopbackAddress()) {
        throw new IllegalArgumentException(
            "to listen at " + host + ", give TLS files or set troupe.net.allowed-networks");
      }
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("cannot listen at the unknown host " + host, e);
    }
  }

  /** Runs transactions from this process. */
  public Transactions transactions() {
    return sites.transactions();
  }

  /** For {@link Transactions#inDoubt} and {@link Transactions#heuristicOutcomes}. */
  public Site coordinator() {
    return coordinator;
  }

  /**
   * Starts a participant in this process for a resource. Call it at each start of the process,
   * which alone can end what the resource has prepared.
   *
   * @param name 1 to 24 letters, digits and '-'; other applications may use the same
   * @return what a transaction enlists
   */
  public Site resource(String name, Resource resource) {
    Site site = site(name);
    sites.start(site, resource);
    return site;
  }

  /**
   * Starts a participant in this process for a database, as {@link #resource} does. Several
   * applications may do so for one database.
   */
  public XaDatabase database(String name, XADataSource source) {
    return sites.startDatabase(name, site(name), source);
  }

  private Site site(String resource) {
    return Site.at(LocalSites.siteName(resource, name), self);
  }
}
