package dev.troupe.app.routes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.place.Place;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** One question to one node of this machine. */
public final class LocalHttp {

  private LocalHttp() {}

  /** What a node answers at its HTTP port; nothing if it does not, in time and well. */
  public static Optional<JsonNode> get(int port, String path, Duration limit) {
    return NodeRoutes.get(at(port), path, limit);
  }

  /** Whichever node has this HTTP port. */
  public static Place at(int port) {
    return new Place("", Path.of(""), Map.of("http", port));
  }
}
