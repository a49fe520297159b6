package dev.troupe.app.place;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.json.Json;
import dev.troupe.net.restore.RestoreGate;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How far a cluster's last restore has come. Each node keeps the highest mark that it has heard of.
 * A mark that closes services takes all nodes, and any later one a majority of the voters: a node
 * that misses it only stays closed for longer.
 *
 * @param run is drawn by each command, so that a resumed restore shuts its predecessor out
 * @param closed those of the services that take no clients until the end
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonAutoDetect(isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public record RestoreMark(long number, Stage stage, String run, Source source, Set<String> closed) {
  /** The field of a node's status. */
  public static final String FIELD = "restore";

  /** The route that takes the next mark. */
  public static final String PATH = "/" + FIELD + "/mark";

  /** In the status of each of its services. */
  public static final String DAMAGE = "its restore has not ended";

  public static final RestoreMark NONE =
      new RestoreMark(0, Stage.ENDED, "", new Source("", List.of(), Set.of()), Set.of());

  /** No client comes in before a majority knows that a resumed run must write no more. */
  public enum Stage {
    BEGUN,
    /** The store was empty and closed, so all its keys are the restore's. */
    WRITING_KEYS,
    WRITTEN,
    ABANDONED,
    ENDED
  }

  /**
   * The part of a backup that is restored.
   *
   * @param id the same wherever the backup's files are kept
   * @param arguments of the command that takes it
   */
  public record Source(String id, List<String> arguments, Set<String> services) {
    public Source {
      Objects.requireNonNull(id);
      arguments = List.copyOf(arguments);
      services = Set.copyOf(services);
    }
  }

  /** The cause of a command's failure at a closed service, which no retry mends. */
  public static final class Closed extends Exception {
    private static final long serialVersionUID = 1;
  }

  public RestoreMark {
    Objects.requireNonNull(stage);
    Objects.requireNonNull(source);
    closed = Set.copyOf(closed);
  }

  public static RestoreMark parse(String json) {
    try {
      return Objects.requireNonNullElse(Json.MAPPER.readValue(json, RestoreMark.class), NONE);
    } catch (IOException e) {
      throw new IllegalArgumentException("that is no mark of a restore", e);
    }
  }

  /** The mark in a node's status. */
  public static RestoreMark in(JsonNode status) {
    return status.has(FIELD) ? parse(status.get(FIELD).toString()) : NONE;
  }

  public JsonNode json() {
    return Json.MAPPER.valueToTree(this);
  }

  public RestoreMark orNewer(RestoreMark other) {
    return other.number > number ? other : this;
  }

  public RestoreMark next(Stage next, String by) {
    return next == Stage.ENDED
        ? new RestoreMark(number + 1, next, by, NONE.source, Set.of())
        : new RestoreMark(number + 1, next, by, source, closed);
  }

  public boolean hasEnded() {
    return stage == Stage.ENDED;
  }

  public boolean needsAllNodes() {
    return stage == Stage.BEGUN && !closed.isEmpty();
  }

  public String pass() {
    return RestoreGate.PASS + run;
  }

  /** Ends the command if the service takes no clients. */
  public void requireOpen(String role) {
    if (closed.contains(role)) {
      throw new CommandFailure(ExitCode.DEGRADED, advice(), new Closed());
    }
  }

  /** A paragraph for the operator. */
  public String advice() {
    return "A restore of %s has not ended%s. If its command no longer runs, go on with `troupe restore %s --resume`, or give it up with `troupe restore --abandon`."
        .formatted(
            listed(source.services),
            closed.isEmpty() ? "" : ", and clients are turned away from " + listed(closed),
            source.arguments.stream().map(RestoreMark::quoted).collect(Collectors.joining(" ")));
  }

  public static String listed(Set<String> services) {
    return services.stream().sorted().map(RestoreMark::quoted).collect(Collectors.joining(", "));
  }

  /**
   * An administrator pastes the words into a shell, and any writer of the store can choose them.
   */
  private static String quoted(String word) {
    return word.matches("[\\w/.,:=@+-]+")
        ? word
        : "'" + word.replaceAll("\\p{Cc}", "?").replace("'", "'\\''") + "'";
  }
}
