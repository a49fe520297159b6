package dev.troupe.app.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/**
 * How a node's part of a system stands.
 *
 * @param problem why it cannot serve clients now, as people read it; empty if it can
 * @param details more that the node's status shows of it, by key
 */
public record ServiceStatus(Optional<String> problem, ObjectNode details) {

  /**
   * Key of the details: the lines that a client needs, which {@code up} prints. They are public.
   */
  public static final String CONNECT = "connect";

  /** Of a part that can serve clients. */
  public static ServiceStatus ready() {
    return new ServiceStatus(Optional.empty(), JsonNodeFactory.instance.objectNode());
  }

  /** Of a part that cannot. */
  public static ServiceStatus unready(String problem) {
    return new ServiceStatus(Optional.of(problem), JsonNodeFactory.instance.objectNode());
  }

  /** Of a part that cannot yet; {@code up} waits for it as long as its progress changes. */
  public static ServiceStatus loading(String progress) {
    ServiceStatus status = unready(progress);
    status.details.put("loading", true);
    return status;
  }

  /**
   * Notes that the part refuses ordinary work or has lost something, though it serves. {@code
   * status}, its health route and a meter show that. The node stays ready.
   *
   * @param why the cause, and what an operator can do
   */
  public void degrade(String why) {
    details.put("damage", isDegraded() ? details.get("damage").asText() + "; " + why : why);
  }

  public boolean isDegraded() {
    return details.has("damage");
  }

  /** Why it is not ready, or else degraded; empty if it is well. */
  public Optional<String> illness() {
    return problem.or(() -> Optional.ofNullable(details.path("damage").textValue()));
  }

  /** True if it can serve clients. */
  public boolean isReady() {
    return problem.isEmpty();
  }

  /** {@code ready}, {@code problem} (a text or null), and the details. */
  public ObjectNode json() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("ready", isReady())
        .put("problem", problem.orElse(null))
        .setAll(details);
  }
}
