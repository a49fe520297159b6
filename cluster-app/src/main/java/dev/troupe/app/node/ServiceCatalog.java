package dev.troupe.app.node;

import com.typesafe.config.Config;
import dev.troupe.app.node.settings.HeapBudget;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.net.port.PortAccess;
import dev.troupe.shards.StoreNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/** The installed {@link NodeService}s, and what follows from them for a node's settings. */
public final class ServiceCatalog {

  /** In the order in which they start. */
  static final List<NodeService> ALL =
      ServiceLoader.load(NodeService.class, NodeService.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .sorted(Comparator.comparing(service -> !service.name().equals(StoreNode.ROLE)))
          .toList();

  private static final SortedSet<String> NAMES =
      ALL.stream().map(NodeService::name).collect(Collectors.toCollection(TreeSet::new));

  private ServiceCatalog() {}

  /** Their names, which are the roles that a node can have. */
  public static SortedSet<String> names() {
    return NAMES;
  }

  /** The roles of a node whose settings name none. */
  public static SortedSet<String> usual() {
    return ALL.stream()
        .filter(NodeService::isUsual)
        .map(NodeService::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Why {@code with} cannot be added to these roles; nothing if it can. */
  public static Optional<String> refusal(Collection<String> roles, Collection<String> with) {
    SortedSet<String> others = new TreeSet<>(NAMES);
    others.removeAll(usual());
    SortedSet<String> all = new TreeSet<>(roles);
    all.addAll(with);
    return with.stream()
        .filter(role -> !others.contains(role))
        .findFirst()
        .map(role -> "takes " + String.join(", ", others) + ", not " + role)
        .or(() -> lacking(all));
  }

  /** With what each service derives from the node's settings. */
  static Config complete(Config config, NodeSettings node) {
    Config all = config;
    for (NodeService service : ALL) {
      all = service.complete(all, node);
    }
    return all;
  }

  /** What a node with these roles lacks, as a message; nothing if it lacks nothing. */
  public static Optional<String> lacking(SortedSet<String> roles) {
    return ALL.stream()
        .filter(service -> roles.contains(service.name()) && !roles.containsAll(service.needs()))
        .findFirst()
        .map(service -> service.name() + " needs " + String.join(", ", service.needs()) + ", too");
  }

  /**
   * Checks the settings of them all, also of those that a node does not play: one file is often
   * meant for several nodes.
   */
  static void check(Config complete) {
    DiskBudget.check(complete);
    ALL.forEach(service -> service.check(complete));
    DeclaredPort.forClients().forEach(port -> PortAccess.of(complete, port.section()));
  }

  /** The cluster roles by which a node's services tell of themselves. */
  public static List<String> announcements(Config config, NodeSettings node) {
    return ALL.stream()
        .filter(service -> node.roles().contains(service.name()))
        .flatMap(service -> service.announcements(config, node).stream())
        .toList();
  }

  /** What a node's HTTP port answers at the routes of the services that it does not run. */
  public static Map<String, NodeService.Route> routesWithoutRole(ActorSystem<?> system) {
    Map<String, NodeService.Route> routes = new TreeMap<>();
    ALL.forEach(service -> routes.putAll(service.routesWithoutRole(system)));
    return routes;
  }

  /** How the services of these roles share a node's heap. */
  public static HeapBudget heap(
      Config config, NodeSettings node, Collection<String> roles, long heap) {
    List<NodeService> played = ALL.stream().filter(it -> roles.contains(it.name())).toList();
    return HeapBudget.of(
            config, played.stream().mapToLong(it -> it.heapBytes(config, node)).sum(), heap)
        .lend(played.stream().mapToLong(it -> it.spareHeapBytes(config)).sum());
  }
}
