package dev.troupe.app.node.health;

import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.users.ClusterUsers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides a service's health when it lacks something from other nodes. */
public final class HealthRules {
  /** The time for a new node to hear where the masters are. */
  private static final Duration FINDING = Duration.ofSeconds(30);

  private HealthRules() {}

  /** A gateway is as well as the service whose data it serves. */
  public static ServiceStatus ofGateway(ServiceStatus own, ServiceStatus behind) {
    if (behind.isReady()) {
      behind.illness().ifPresent(own::degrade);
    }
    return new ServiceStatus(behind.problem(), own.details());
  }

  /** A node's own part may be well while the master that it needs is away. */
  public static Optional<String> lackOfMaster(
      Optional<String> home, Predicate<String> isAway, Duration uptime) {
    if (uptime.compareTo(FINDING) < 0) {
      return Optional.empty();
    }
    return home.isEmpty()
        ? Optional.of("no node has its master; start a majority of the voters")
        : home.filter(isAway)
            .map(it -> "its master is on " + it + ", which is away; start that node");
  }

  /**
   * Not ready, rather than degraded: no client is served, and whoever starts the node must wait.
   */
  public static ServiceStatus withoutUsers(ServiceStatus told, Duration uptime) {
    boolean isStarting = uptime.compareTo(ClusterUsers.USUAL_WAIT) < 0;
    String problem =
        told.problem()
            .map(own -> isStarting ? own : own + "; " + ClusterUsers.UNKNOWN)
            .orElse(ClusterUsers.UNKNOWN);
    return new ServiceStatus(Optional.of(problem), told.details());
  }
}
