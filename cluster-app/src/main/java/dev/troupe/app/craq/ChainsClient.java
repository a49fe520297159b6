package dev.troupe.app.craq;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.client.MembersClient;
import dev.troupe.app.client.ServiceClient;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import java.time.Duration;
import java.util.List;

/** Asks the chains' manager, through a node of this machine that has the role {@code craq}. */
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
    return ServiceClient.of(cluster, "craq").node();
  }
}
