package dev.troupe.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import dev.troupe.app.process.Waits;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.shards.InDoubt;
import dev.troupe.shards.Placement;
import dev.troupe.shards.ShardConfiguration;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.Hosting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Asks about the store's groups: {@code POST /shards} with an object of {@code ask}, its arguments
 * and {@code limitMillis}. Each request may be repeated, so it goes from node to node until one
 * answers or the time is over.
 */
public final class ShardsClient {

  /** In the store's part of a node's status: the store is spread. */
  public static final String SPREAD = "spread";

  private static final Duration ONE_REQUEST = Duration.ofSeconds(15);
  private static final Duration POLL = Duration.ofMillis(200);

  private final MembersClient http = new MembersClient();
  private final List<Place> places = new ArrayList<>();
  private final Duration limit;
  private boolean spread;

  /** The limit is for each answer, and for each shard's arrival. */
  public ShardsClient(List<Place> cluster, Duration limit) {
    this.limit = limit;
    List<NodeView> nodes = new StatusClient().ask(cluster);
    nodes.stream()
        .filter(node -> !node.groups().isEmpty())
        .forEach(node -> places.add(node.place()));
    spread =
        nodes.stream().anyMatch(node -> node.services().path("store").path(SPREAD).asBoolean());
    if (places.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NOBODY,
          "no node of the store answers; start the nodes, or name their cluster with --data or --config");
    }
  }

  /** Empty unless the store is spread. */
  public Optional<Hosting> hosting() {
    return spread ? Optional.of(ask(Hosting.class, "hosting", Map.of())) : Optional.empty();
  }

  /** Asks {@code spread} with {@code copies}. */
  public void spread(int copies) {
    spread = ask(Hosting.class, "spread", Map.of("copies", copies)).spread();
  }

  /** Shows the progress until no group has to move. */
  public void awaitMoves(Screen screen) {
    long version = -1;
    long progressed = 0;
    int most = 0;
    for (var now = hosting(); now.isPresent() && !now.get().moving().isEmpty(); now = hosting()) {
      if (now.get().version() != version) {
        version = now.get().version();
        progressed = System.nanoTime();
      }
      List<String> moving = now.get().moving();
      most = Math.max(most, moving.size());
      screen.progress(most - moving.size(), most, "members move in " + String.join(" ", moving));
      if (System.nanoTime() - progressed > limit.toNanos() || !Waits.pause(POLL)) {
        throw new CommandFailure(
            ExitCode.DEGRADED,
            "no member has arrived for "
                + limit.toSeconds()
                + " s; the nodes go on trying (see `troupe shards`)");
      }
    }
    screen.clear();
  }

  public Placement placement() {
    return ask(Placement.class, "placement", Map.of());
  }

  /**
   * {@code what} is join or leave with {@code groups}, move with {@code shard} and {@code group},
   * rebalance, or query with {@code number}.
   */
  public ShardConfiguration configuration(String what, Map<String, ?> arguments) {
    return ask(ShardConfiguration.class, what, arguments);
  }

  public List<InDoubt> inDoubt(String group) {
    JsonNode answer = ask(JsonNode.class, "in-doubt", Map.of("group", group));
    return List.of(Json.MAPPER.convertValue(answer.path("transactions"), InDoubt[].class));
  }

  public void abort(String group, String id) {
    ask(InDoubt.class, "abort", Map.of("group", group, "id", id));
  }

  /** The first so many names of groups that have not joined. */
  public static List<String> freeNames(ShardConfiguration now, int count) {
    return freeNames(now, count, Shards.MOST_GROUPS);
  }

  /** The same among the first {@code most} names. */
  public static List<String> freeNames(ShardConfiguration now, int count, int most) {
    return IntStream.rangeClosed(1, most)
        .mapToObj(Shards::group)
        .filter(name -> !now.groups().contains(name))
        .limit(count)
        .toList();
  }

  /** Shows the progress until no shard has to move. */
  public Placement awaitTransfers(Screen screen) {
    Placement now = placement();
    int most = 0;
    long progressed = System.nanoTime();
    while (!now.transfers().isEmpty()) {
      most = Math.max(most, now.transfers().size());
      int moved = most - now.transfers().size();
      screen.progress(moved, most, moved + " of " + most + " shards moved");
      if (System.nanoTime() - progressed > limit.toNanos() || !Waits.pause(POLL)) {
        throw new CommandFailure(
            ExitCode.DEGRADED,
            "no shard has moved for "
                + limit.toSeconds()
                + " s; the nodes go on trying (see `troupe status`)");
      }
      Placement next = placement();
      progressed = next.places().equals(now.places()) ? progressed : System.nanoTime();
      now = next;
    }
    screen.clear();
    return now;
  }

  private <T> T ask(Class<T> type, String what, Map<String, ?> arguments) {
    ObjectNode wish = Json.MAPPER.<ObjectNode>valueToTree(arguments).put("ask", what);
    long began = System.nanoTime();
    while (true) {
      try {
        return Json.MAPPER.convertValue(
            http.post(places.get(0), "/shards", wish, ONE_REQUEST), type);
      } catch (CommandFailure e) {
        if (e.exitCode() == ExitCode.FAILED
            || System.nanoTime() - began > limit.toNanos()
            || !Waits.pause(POLL)) {
          throw e;
        }
        Collections.rotate(places, -1);
      }
    }
  }
}
