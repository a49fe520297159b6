package dev.troupe.tx;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.tx.node.ClusterHost;
import dev.troupe.tx.node.LocalSites;
import dev.troupe.tx.node.MemberRoutes;
import dev.troupe.tx.node.TxHost;
import dev.troupe.tx.protocol.StoredChange;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import javax.sql.XADataSource;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;

/**
 * Two-phase commit on one member of a Pekko cluster. The coordinator and the tables run on the
 * voter that leads the masters' group, so every voter calls {@link #get} at its start.
 */
public final class TxNode implements Extension {

  private static final NodeExtensionId<TxNode> ID = new NodeExtensionId<>(TxNode::onCluster);
  private static final String TABLES = "troupe.tx.tables";

  /** It fits a site's name, with that of a resource. */
  private static final Pattern SHORT_NODE_NAME = Pattern.compile("[A-Za-z0-9.-]{1,23}");

  private final ActorSystem<?> system;
  private final Map<String, Site> tables;
  private final TxHost host;
  private final LocalSites sites;

  private TxNode(ActorSystem<?> system, TxHost host) {
    this.system = system;
    this.tables = tables(system.settings().config());
    this.host = host;
    this.sites = host.sites();
    host.host(MemberRoutes.COORDINATOR, Coordinator::create);
    tables.values().forEach(table -> host.host(table, own -> Participant.create(own, table)));
    host.announce();
  }

  private static TxNode onCluster(ActorSystem<?> system) {
    var unused = tables(system.settings().config()); // a wrong name starts no member
    return new TxNode(system, new ClusterHost(system));
  }

  /** Comes before anything calls {@link #get}. */
  static TxNode start(ActorSystem<?> system, TxHost host) {
    return ID.start(system, same -> new TxNode(system, host));
  }

  /**
   * The one of this ActorSystem; the first call starts it.
   *
   * @throws ConfigException if a setting is wrong; names its key
   */
  public static TxNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /** Runs transactions from this node. */
  public Transactions transactions() {
    return sites.transactions();
  }

  /** For {@link Transactions#inDoubt} and {@link Transactions#heuristicOutcomes}. */
  public Site coordinator() {
    return MemberRoutes.COORDINATOR;
  }

  /**
   * A table of keys and values.
   *
   * @throws IllegalArgumentException unless {@code troupe.tx.tables} lists it
   */
  public Site table(String name) {
    Site table = tables.get(name);
    if (table == null) {
      throw new IllegalArgumentException(
          "'" + name + "' is not among " + TABLES + " = " + tables.keySet());
    }
    return table;
  }

  /**
   * The committed changes of a table's rows.
   *
   * @throws IllegalArgumentException unless {@code troupe.tx.tables} lists it
   */
  public Feed<byte[]> feed(String table) {
    host.openJournal();
    return new Feed<>(
        system, transactions().indexes(), Feed.ofTable(table(table)), StoredChange::value);
  }

  /**
   * Starts a participant on this node for a resource. Call it at each start of the node, which
   * alone can end what the resource has prepared.
   *
   * @param name 1 to 24 letters, digits and '-'; other nodes may use the same
   * @return what a transaction enlists
   */
  public Site resource(String name, Resource resource) {
    Site site = ownSite(name);
    sites.start(site, resource);
    return site;
  }

  /**
   * Starts a participant on this node for a database, as {@link #resource} does. Several nodes may
   * do so for one database.
   */
  public XaDatabase database(String name, XADataSource source) {
    return sites.startDatabase(name, ownSite(name), source);
  }

  private Site ownSite(String name) {
    Site site = resourceOn(host.name(), name);
    if (tables.containsKey(site.name())) {
      throw LocalSites.startedBefore(site);
    }
    return site;
  }

  /**
   * The site of a resource or database that some node has started. Its name is NAME_NODE, since two
   * participants of one name would answer for each other.
   */
  public Site resourceOn(String member, String name) {
    String ofNode =
        SHORT_NODE_NAME.matcher(member).matches()
            ? member.replace('.', '_')
            : UUID.nameUUIDFromBytes(member.getBytes(UTF_8)).toString().substring(0, 23);
    return MemberRoutes.onMember(LocalSites.siteName(name, ofNode), member);
  }

  TxHost host() {
    return host;
  }

  private static Map<String, Site> tables(Config config) {
    Map<String, Site> all = new TreeMap<>();
    for (String name : config.getStringList(TABLES)) {
      try {
        all.put(name, MemberRoutes.onMasters(name));
      } catch (IllegalArgumentException e) {
        throw new ConfigException.BadValue(TABLES, e.getMessage(), e);
      }
    }
    if (all.containsKey(MemberRoutes.COORDINATOR.name())) {
      throw new ConfigException.BadValue(
          TABLES, "no table may be called " + MemberRoutes.COORDINATOR.name());
    }
    return all;
  }
}
