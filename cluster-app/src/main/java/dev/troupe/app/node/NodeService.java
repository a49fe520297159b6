package dev.troupe.app.node;

import com.typesafe.config.Config;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.Masters;
import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.net.users.Login;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * A system that nodes play, such as the replicated store. {@link AllServices} lists them all; which
 * of them a node has, its setting {@code troupe.node.roles} says. Each class declares itself by a
 * {@link ServiceSpec}.
 *
 * <p>Its class is used before the node's log is open, so it must have no logger; its {@link
 * Running} part may.
 */
public interface NodeService {

  /** Its name: its role, and its key in a node's status. Lower-case letters. */
  default String name() {
    return spec().role();
  }

  private ServiceSpec spec() {
    return getClass().getAnnotation(ServiceSpec.class);
  }

  /** False for one that nodes run only on demand, as by {@code up --with}. */
  default boolean isUsual() {
    return spec().onDemand().isEmpty();
  }

  /** Adds those of its settings that follow from the node's, also on a node without its role. */
  default Config complete(Config config, NodeSettings node) {
    return config;
  }

  /** The services that a node must play besides, if it plays this one. */
  default Set<String> needs() {
    return Set.of(spec().needs());
  }

  /**
   * Checks its settings before anything starts.
   *
   * @param config the node's file, what follows from it, and the defaults
   * @throws IllegalArgumentException with a message that names the key
   * @throws com.typesafe.config.ConfigException likewise
   */
  default void check(Config config) {}

  /**
   * What the other members learn of it, as further cluster roles of a node that plays it.
   *
   * @param node without the ports that it chooses itself, while the settings are only checked
   */
  default List<String> announcements(Config config, NodeSettings node) {
    return List.of();
  }

  /** Bytes of the heap that it may take, by its settings; see {@code HeapBudget}. */
  default long heapBytes(Config config) {
    return 0;
  }

  /** The same, for a service that has something on one node alone. */
  default long heapBytes(Config config, NodeSettings node) {
    return heapBytes(config);
  }

  /**
   * Bytes that it takes only while clients use it. They come out of the spare part of the {@code
   * HeapBudget}, so the store keeps the room for its keys.
   */
  default long spareHeapBytes(Config config) {
    return 0;
  }

  /**
   * Starts this node's part of it on a new ActorSystem. Called again for each one that the node has
   * in its life, on the same data.
   *
   * @throws Exception if the node cannot serve; what was started is closed again
   */
  Running start(NodeContext node) throws Exception;

  /**
   * Called in place of {@link #start} on a node that does not play it, but may come to have the
   * {@link Masters}.
   */
  default void standBy(NodeContext node) {}

  /** What a node without its role answers at its {@link Running#routes}; by default 404. */
  default Map<String, Route> routesWithoutRole(ActorSystem<?> system) {
    return Map.of();
  }

  /**
   * Moves the service's data away from a node that is to be removed, and says how far that is. It
   * is called again and again until the answer is {@link Handover#DONE}, on any node, also on one
   * without this role. It completes within a few seconds; a failure counts as waiting.
   *
   * @param here the node that asks
   * @param leaving the name of the node, which may be dead
   * @param cluster the statuses of all nodes, just asked
   */
  default CompletionStage<Handover> retire(NodeContext here, String leaving, ClusterView cluster) {
    return holder(here)
        .map(it -> it.retire(leaving, cluster.isAloneWith(name(), leaving)))
        .orElse(CompletableFuture.completedFuture(Handover.DONE));
  }

  /**
   * Says how far a node with an empty disk is in getting its copies. Asked as {@link #retire} is.
   */
  default CompletionStage<Handover> refill(NodeContext here, String node, ClusterView cluster) {
    return CompletableFuture.completedFuture(Handover.DONE);
  }

  /** The system's own way to retire a member, which {@link #retire} and {@link #keep} use. */
  default Optional<DataHolder> holder(NodeContext here) {
    return Optional.empty();
  }

  /** Ends what {@link #retire} has begun, if anything: the node stays, or is added again. */
  default CompletionStage<?> keep(NodeContext here, String staying) {
    Optional<DataHolder> holder =
        here.cluster().playing(name()).isEmpty() ? Optional.empty() : holder(here);
    return holder.isPresent()
        ? holder.get().keep(staying)
        : CompletableFuture.completedFuture(null);
  }

  /**
   * Answers requests at the node's HTTP port, without blocking. None comes from another site's
   * page.
   */
  @FunctionalInterface
  interface Route {
    CompletionStage<HttpResponse> answer(HttpRequest request);

    /** Who may make this request once the cluster has users; by default an administrator. */
    default boolean permits(Login user, HttpRequest request) {
      return user.isAdmin();
    }

    /** The same route for other users. */
    default Route permitting(BiPredicate<Login, HttpRequest> rule) {
      Route route = this;
      return new Route() {
        @Override
        public CompletionStage<HttpResponse> answer(HttpRequest request) {
          return route.answer(request);
        }

        @Override
        public boolean isPage() {
          return route.isPage();
        }

        @Override
        public boolean permits(Login user, HttpRequest request) {
          return rule.test(user, request);
        }
      };
    }

    /** Whether the links of the port's own pages may lead here. Such a route changes nothing. */
    default boolean isPage() {
      return false;
    }
  }

  /** The part of one ActorSystem. */
  interface Running extends AutoCloseable {

    /**
     * How it stands; completes within the limit.
     *
     * @param groups how this node's members of Raft groups stand: asked once for all services
     */
    CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit);

    /**
     * Whether it holds no data and serves no client on this node. Until its first use Raft's logs
     * borrow its part of the {@code HeapBudget}. Asked a few times a second.
     */
    default boolean isUnused() {
      return false;
    }

    /** Its actors below {@code /system} that never end: the node is unhealthy if one does. */
    default List<String> actors() {
      return List.of();
    }

    /** Shows in a registry what it measures. */
    default void bindTo(MeterRegistry registry) {}

    /** What it answers at the node's HTTP port, by the first part of the path, with its slash. */
    default Map<String, Route> routes() {
      return Map.of();
    }

    /** Its tabs on the node's page. */
    default List<Panel> panels() {
      return List.of();
    }

    /**
     * Comes first in a stop, while the node still serves, and blocks until what lives only in
     * memory is safe. Its status tells {@code NodeStopper} of that.
     */
    default void save() {}

    /**
     * Closes the doors to clients, so that nothing new comes in, and what lives beside the
     * ActorSystem, which ends after it. Comes twice.
     */
    @Override
    void close();
  }
}
