package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.place.Place;
import dev.troupe.app.process.PidFile;
import dev.troupe.app.routes.AccountRefused;
import dev.troupe.app.routes.LocalHttp;
import dev.troupe.app.routes.NodeRoutes;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Asks nodes how they stand, all of them at the same time. Where nobody listens is known at once. A
 * node that listens but says nothing is frozen, or its machine is busy, which shows in the others:
 * they are waited for longer than it is once one of them has spoken.
 */
public final class StatusClient {

  /** For the others, once a node has answered: more than a node's {@code status-limit}. */
  public static final Duration LIMIT = Duration.ofSeconds(3);

  /** As long as none has answered. */
  public static final Duration FIRST_LIMIT = NodeRoutes.CONNECT_LIMIT;

  /**
   * A thread for each open question. The JDK's asynchronous client would need none, but it sets up
   * TLS first, and its selector holds up the JVM's exit: together half a second of each command.
   */
  public static final ExecutorService ASKING =
      Executors.newCachedThreadPool(new Daemons("troupe-status"));

  /**
   * The whole cluster: its nodes on this machine first, then the others that those name, which one
   * of them asks through the cluster.
   */
  public List<NodeView> ask(KnownCluster cluster) {
    return askWithOthers(
        cluster.remote().isPresent()
            ? cluster.places().stream().sorted(Comparator.comparing(Place::name)).toList()
            : cluster.places());
  }

  public List<NodeView> askWithOthers(List<Place> places) {
    List<NodeView> here = ask(places);
    return here.stream()
        .filter(NodeView::reachable)
        .findFirst()
        .filter(any -> OtherNodes.areNamed(here))
        .map(any -> OtherNodes.added(here, askAll(any.place())))
        .orElse(here);
  }

  /** What a node says of all nodes of its cluster; nothing if it does not answer. */
  private Optional<JsonNode> askAll(Place place) {
    return NodeRoutes.get(place, "/nodes", FIRST_LIMIT.plus(LIMIT));
  }

  /** All nodes, in the given order; those that do not answer in time without a status. */
  public List<NodeView> ask(List<Place> places) {
    List<Optional<JsonNode>> answers = answers(places);
    List<NodeView> views = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      Place place = places.get(i);
      Optional<JsonNode> status = answers.get(i).filter(json -> isOf(place, json));
      views.add(new NodeView(place, pid(place, status), status));
    }
    return views;
  }

  /** The same of one port. */
  public Optional<JsonNode> askPort(int port) {
    return askPorts(List.of(port)).get(0);
  }

  /** What answers at HTTP ports of this machine, whichever node it is; in the given order. */
  public List<Optional<JsonNode>> askPorts(List<Integer> ports) {
    return answers(ports.stream().map(LocalHttp::at).toList());
  }

  private List<Optional<JsonNode>> answers(List<Place> places) {
    CompletableFuture<Void> spoken = new CompletableFuture<>();
    Queue<AccountRefused> refusals = new ConcurrentLinkedQueue<>();
    List<CompletableFuture<Optional<JsonNode>>> answers =
        places.stream().map(place -> ask(place, spoken, refusals)).toList();
    CompletableFuture<Void> all =
        CompletableFuture.allOf(answers.toArray(new CompletableFuture<?>[0]));
    CompletableFuture.anyOf(all, spoken)
        .completeOnTimeout(null, FIRST_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    if (spoken.isDone()) {
      all.completeOnTimeout(null, LIMIT.toMillis(), TimeUnit.MILLISECONDS).join();
    } else {
      refusals.forEach(AccountRefused::endCommandIfMeant);
    }
    return answers.stream().map(answer -> answer.getNow(Optional.empty())).toList();
  }

  private static Optional<JsonNode> status(Place place, Queue<AccountRefused> refusals) {
    try {
      return Optional.of(NodeRoutes.read(place, "/status", FIRST_LIMIT.plus(LIMIT)))
          .filter(StatusClient::isNode);
    } catch (AccountRefused refused) {
      refusals.add(refused);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private CompletableFuture<Optional<JsonNode>> ask(
      Place place, CompletableFuture<Void> spoken, Queue<AccountRefused> refusals) {
    return CompletableFuture.supplyAsync(() -> status(place, refusals), ASKING)
        .exceptionally(unanswered -> Optional.empty())
        .whenComplete(
            (answer, never) -> {
              if (answer.isPresent()) {
                spoken.complete(null);
              }
            });
  }

  /** Whether the answer is one of a node: another program may hold the port. */
  private static boolean isNode(JsonNode json) {
    return json.path("name").isTextual()
        && json.path("data").isTextual()
        && json.path("pid").isIntegralNumber();
  }

  /** True if the answer is one of the node that is meant, by whatever path its folder is seen. */
  private static boolean isOf(Place place, JsonNode status) {
    return place.name().equals(status.path("name").textValue())
        && (place.remote().isPresent()
            || Disk.isSame(place.data(), Path.of(status.path("data").textValue())));
  }

  private static Optional<Long> pid(Place place, Optional<JsonNode> status) {
    if (status.isPresent()) {
      return Optional.of(status.get().path("pid").asLong());
    }
    try {
      return PidFile.running(place.pidFile()).map(ProcessHandle::pid);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
