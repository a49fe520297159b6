package dev.troupe.app.place;

import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpecs;
import java.net.BindException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A {@link ServiceSpec.Port} with its role, or a port of the node itself, whose role and section
 * are empty.
 */
public record DeclaredPort(String name, int number, String role, String section)
    implements Comparable<DeclaredPort> {

  public static final int USUAL_BASE_PORT = 7400;

  public static final DeclaredPort HTTP = new DeclaredPort("http", 7411, "", "");
  public static final DeclaredPort CLUSTER = new DeclaredPort("cluster", 7412, "", "");
  public static final DeclaredPort DATA = new DeclaredPort("data", 7413, "", "");
  private static final List<DeclaredPort> OF_THE_NODE = List.of(HTTP, CLUSTER, DATA);
  public static final DeclaredPort REDIS = named("redis");

  /** Those that never move. */
  public static final List<DeclaredPort> FIXED = List.of(REDIS, HTTP, CLUSTER);

  /** In the order of their numbers. */
  public static List<DeclaredPort> all() {
    return in(ServiceSpecs.all()).sorted().toList();
  }

  public static List<DeclaredPort> forClients() {
    return all().stream().filter(port -> !OF_THE_NODE.contains(port)).toList();
  }

  /** Opens only as many jars as it needs, since every command calls it. */
  public static DeclaredPort named(String name) {
    return in(ServiceSpecs.search())
        .filter(port -> port.name.equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static Stream<DeclaredPort> in(Stream<ServiceSpec> services) {
    return Stream.concat(OF_THE_NODE.stream(), services.flatMap(DeclaredPort::of));
  }

  private static Stream<DeclaredPort> of(ServiceSpec service) {
    return Stream.of(service.ports())
        .map(it -> new DeclaredPort(it.name(), it.number(), service.role(), it.section()));
  }

  /** Whether it may be {@code auto}. Nodes and commands find a node by the first three ports. */
  public boolean moves() {
    return number > CLUSTER.number;
  }

  /** Whether only the nodes with its role have a number for it. */
  public boolean isOptional() {
    return moves() && !role.isEmpty();
  }

  public boolean isFor(Set<String> roles) {
    return !isOptional() || roles.contains(role);
  }

  /** Its usual number on a node with this cluster port. */
  public int beside(int clusterPort) {
    return clusterPort + number - CLUSTER.number;
  }

  /** Its usual number on node {@code i} of a machine, counted from 1. */
  public int at(int basePort, int i) {
    return number + basePort - USUAL_BASE_PORT + Place.PORTS_A_NODE * (i - 1);
  }

  /** The failure to open it, which names its setting. */
  public BindException cannotListen(int chosen, Throwable cause) {
    String why = "cannot listen at port %s (troupe.node.ports.%s)".formatted(chosen, name);
    return (BindException) new BindException(why).initCause(cause);
  }

  @Override
  public int compareTo(DeclaredPort other) {
    return Integer.compare(number, other.number);
  }
}
