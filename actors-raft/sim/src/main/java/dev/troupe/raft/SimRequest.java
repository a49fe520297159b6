package dev.troupe.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.function.Function;

/**
 * A command or a query in a {@link StateMachineSimulation}, as the state machine gets it and as the
 * model gets it.
 *
 * @param kind {@link Call.Kind#WRITE} or {@link Call.Kind#READ}
 * @param key names the part of the state that the request uses. Each key has a model state of its
 *     own; use one key for all requests if the state has no independent parts
 * @param input the request for the model; a failure prints it
 * @param payload the request for the state machine
 * @param decoder turns the state machine's reply into an object that equals the model's output
 */
public record SimRequest(
    Call.Kind kind, String key, Object input, byte[] payload, Function<byte[], ?> decoder) {

  public SimRequest {
    if (kind != Call.Kind.WRITE && kind != Call.Kind.READ) {
      throw new IllegalArgumentException("a request is a WRITE or a READ, not " + kind);
    }
  }

  /** A command in UTF-8. The model's input and output are strings. */
  public static SimRequest write(String key, String command) {
    return text(Call.Kind.WRITE, key, command);
  }

  /** A query in UTF-8. The model's input and output are strings. */
  public static SimRequest read(String key, String query) {
    return text(Call.Kind.READ, key, query);
  }

  private static SimRequest text(Call.Kind kind, String key, String text) {
    return new SimRequest(kind, key, text, text.getBytes(UTF_8), reply -> new String(reply, UTF_8));
  }
}
