package dev.troupe.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.NodeRoutes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Asks a node to change who is in the store's group: {@code POST /members} with an object of {@code
 * change} (add, replace, retire, keep, remove or transfer), {@code member}, for add and replace the
 * new node's {@code host} and cluster {@code port}, for remove perhaps {@code force}, and {@code
 * limitMillis}. The answer has voters, outgoing and learners, or an {@code error}; that to retire
 * has {@code mayLeave} and {@code progress}. Each replace takes one step; repeat it until its
 * {@code stage} is done, or its {@code state} refused.
 */
public final class MembersClient {

  /** The longest that a node is asked to wait for the leader. */
  public static final Duration MOST_LIMIT = Duration.ofSeconds(60);

  /** What a node may take beyond the limit, to ask its services and the other groups. */
  public static final Duration OVERTIME = Duration.ofSeconds(10);

  private static final Duration MARGIN = OVERTIME.plusSeconds(2);

  /**
   * What a node has said to a request.
   *
   * @param status of HTTP; 0 if the node has not answered
   */
  public record Answer(String node, int status, JsonNode json) {
    public boolean isDone() {
      return status == 200;
    }

    public boolean isRefused() {
      return status == 409;
    }

    /** The members are as before, and the same request may succeed later. */
    public boolean isEarly() {
      return status == 503;
    }

    /** The change may have been made, or may still be. */
    public boolean isInDoubt() {
      return status == 504 || status == 0;
    }

    /** How a command ends on an answer that is not done. */
    public CommandFailure failure() {
      String error = json.path("error").asText();

      return new CommandFailure(
          isEarly() ? ExitCode.DEGRADED : ExitCode.FAILED, node + ": " + error);
    }
  }

  /** The request to add a voter. */
  public static ObjectNode add(String member, String host, int port) {
    return change("add", member).put("host", host).put("port", port);
  }

  /** The request for the next step in replacing a voter by the node at an address. */
  public static ObjectNode replace(String member, String host, int port) {
    return change("replace", member).put("host", host).put("port", port);
  }

  /** The request to remove a voter or learner. */
  public static ObjectNode remove(String member) {
    return change("remove", member);
  }

  /** The request to move a node's data to the others, or to tell how far that is. */
  public static ObjectNode retire(String member) {
    return change("retire", member);
  }

  /** The request to end a retirement: the node stays. */
  public static ObjectNode keep(String member) {
    return change("keep", member);
  }

  /** The request to make a voter lead. */
  public static ObjectNode transfer(String member) {
    return change("transfer", member);
  }

  private static ObjectNode change(String change, String member) {
    return JsonNodeFactory.instance.objectNode().put("change", change).put("member", member);
  }

  /** Asks one node, which passes it on to the leader. */
  public Answer send(Place place, ObjectNode change, Duration limit) {
    try {
      return exchange(place, "/members", change, limit);
    } catch (IOException e) {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      return new Answer(place.name(), 0, json.put("error", "perhaps done: no answer: " + e));
    }
  }

  public JsonNode post(Place place, String path, ObjectNode change, Duration limit) {
    try {
      Answer answer = exchange(place, path, change, limit);
      if (!answer.isDone()) {
        throw answer.failure();
      }
      return answer.json();
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.NOBODY, place.name() + " does not answer: " + e, e);
    }
  }

  private Answer exchange(Place place, String path, ObjectNode change, Duration limit)
      throws IOException {
    byte[] body =
        change
            .deepCopy()
            .put("limitMillis", limit.toMillis())
            .toString()
            .getBytes(StandardCharsets.UTF_8);
    HttpURLConnection http = NodeRoutes.open(place, path, limit.plus(MARGIN));
    http.setConnectTimeout((int) NodeRoutes.CONNECT_LIMIT.toMillis());
    http.setRequestProperty("Content-Type", "application/json");
    http.setDoOutput(true);
    http.setFixedLengthStreamingMode(body.length); // or the JDK might send the change twice
    try {
      try (OutputStream out = http.getOutputStream()) {
        out.write(body);
      }
      int status = http.getResponseCode();
      InputStream said = status < 400 ? http.getInputStream() : http.getErrorStream();
      return new Answer(
          place.name(),
          status,
          status == 404 || said == null
              ? Json.MAPPER.createObjectNode()
              : Json.MAPPER.readTree(said));
    } finally {
      http.disconnect();
    }
  }
}
