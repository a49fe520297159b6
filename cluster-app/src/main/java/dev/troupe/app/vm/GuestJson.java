package dev.troupe.app.vm;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.vmft.GuestStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Guests for the page and for {@code vm --json}. Arguments and environment may be secret. */
final class GuestJson {
  private GuestJson() {}

  static ObjectNode of(List<GuestStatus> guests) {
    ObjectNode json = Json.MAPPER.createObjectNode();
    ArrayNode list = json.putArray("guests");
    guests.forEach(guest -> list.add(of(guest)));
    return json;
  }

  static ObjectNode of(GuestStatus guest) {
    GuestStatus.Figures figures = guest.figures();
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("name", guest.name())
            .put("state", state(guest))
            .put("detail", guest.detail())
            .put("primary", guest.primary().orElse(null))
            .put("backup", guest.backup().orElse(null))
            .put("epoch", guest.epoch())
            .put("program", guest.program())
            .put("port", guest.spec().port())
            .put("takeovers", guest.takeovers())
            .put("divergences", guest.divergences())
            .put("needsAttention", guest.needsAttention())
            .put("checkpointTime", guest.checkpointTime().map(Instant::toString).orElse(null))
            .put(
                "checkpointAgeSeconds",
                guest.checkpointTime().map(GuestJson::secondsSince).orElse(null))
            .put("lagMillis", figures.lagMillis())
            .put("logBytesPerSecond", figures.logBytesPerSecond())
            .put("logBytes", figures.logBytes())
            .put("inputBytes", figures.inputBytes())
            .put("memoryBytes", figures.memoryBytes())
            .put("copiedBytes", figures.copiedBytes())
            .put("pauseMillis", figures.pauseMillis())
            .put("connections", figures.connections());
    ArrayNode gateways = json.putArray("gateways");
    for (GuestStatus.Endpoint gateway : guest.gateways()) {
      gateways
          .addObject()
          .put("node", gateway.node())
          .put("host", gateway.host())
          .put("port", gateway.port())
          .put("problem", gateway.problem());
    }
    return json;
  }

  private static long secondsSince(Instant time) {
    return Math.max(0, Duration.between(time, Instant.now()).toSeconds());
  }

  static String state(GuestStatus guest) {
    return guest.state().name().toLowerCase(Locale.ROOT);
  }
}
