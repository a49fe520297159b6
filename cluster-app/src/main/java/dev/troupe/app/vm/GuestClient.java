package dev.troupe.app.vm;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.Screen;
import dev.troupe.app.client.ServiceClient;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.VmNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A command's side of the routes below {@code /vm}.
 *
 * @param limit for a change to have its effect
 */
public record GuestClient(ServiceClient service, Screen screen, Duration limit) {

  /** For any of these nodes that has the role. */
  public static GuestClient of(List<Place> cluster, Screen screen, Duration limit) {
    return new GuestClient(ServiceClient.of(cluster, VmNode.ROLE), screen, limit);
  }

  /** An object with the list {@code guests}. */
  public JsonNode list() throws IOException {
    return service.call("/vm/list");
  }

  /** Starts a guest, and gives its status once it is ready. */
  public JsonNode run(GuestSpec spec, InputStream program, long length) throws IOException {
    ObjectNode json =
        Json.MAPPER
            .createObjectNode()
            .put("name", spec.name())
            .put("port", spec.port())
            .put("hasBackup", spec.hasBackup());
    spec.arguments().forEach(json.putArray("arguments")::add);
    spec.environment().forEach(json.putArray("environment")::add);
    byte[] head = Json.MAPPER.writeValueAsBytes(json);
    return call(
        "/vm/run?spec=" + head.length,
        head.length + length,
        out -> {
          out.write(head);
          program.transferTo(out);
        });
  }

  /**
   * Gives the guest's status after a change.
   *
   * @param change the last part of its route, such as move or stop
   * @param node where to move it
   */
  public JsonNode change(String change, String name, Optional<String> node) throws IOException {
    String to = node.map(it -> "&node=" + URLEncoder.encode(it, UTF_8)).orElse("");
    return call("/vm/" + change + "?name=" + URLEncoder.encode(name, UTF_8) + to, 0, none -> {});
  }

  /** An object with {@code text}, {@code skipped} and {@code next}. */
  public JsonNode logs(String name, long from) throws IOException {
    return service.call("/vm/logs?name=" + URLEncoder.encode(name, UTF_8) + "&from=" + from);
  }

  private JsonNode call(String path, long length, ServiceClient.Body body) throws IOException {
    try (var answer =
        service.open(path + "&timeout=" + limit.toSeconds(), length, body, this::show)) {
      return answer.result();
    } finally {
      screen.clear();
    }
  }

  private void show(JsonNode guest) {
    String text = guest.path("name").asText() + ": " + GuestText.state(guest);
    screen.progress(text, text);
  }
}
