package dev.troupe.app.ops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** Asks the chains' manager, through a node of this machine that has the role {@code craq}. */
@InternalApi
public final class ChainsClient {
  private static final Duration LIMIT = Duration.ofSeconds(15);

  private ChainsClient() {}

  /** All chains, after the change that a path below {@code /chains} names; "" names none. */
  public static JsonNode ask(List<Place> cluster, String change) {
    return new MembersClient()
        .post(node(cluster), "/chains" + change, Json.MAPPER.createObjectNode(), LIMIT);
  }

  /** A node that has the role; a ready one, if there is one. */
  public static Place node(List<Place> cluster) {
    List<NodeView> nodes = new StatusClient().ask(cluster);
    List<NodeView> playing = nodes.stream().filter(it -> it.services().has("craq")).toList();
    if (playing.isEmpty()) {
      throw nodes.stream().anyMatch(NodeView::reachable)
          ? new CommandFailure(
              ExitCode.FAILED,
              "no running node of this machine has the role craq: `troupe up --with craq` adds it")
          : new CommandFailure(ExitCode.NOBODY, "no node answers");
    }
    NodeView asked =
        playing.stream()
            .filter(it -> it.services().at("/craq/ready").asBoolean())
            .findFirst()
            .orElse(playing.get(0));
    return asked.place();
  }
}
