package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.MembersClient;
import dev.troupe.app.place.Place;
import dev.troupe.app.process.Waits;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks for one step of a replacement after the other, and shows the progress. */
final class ReplacementWatch {
  /** Somebody has to copy a folder, and to start a node. */
  private static final Duration START_LIMIT = Duration.ofMinutes(10);

  private static final Duration STANDSTILL_LIMIT = Duration.ofMinutes(2);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(2);

  /** A master's status may lag behind the registration of an empty disk. */
  private static final int DONE_IN_A_ROW = 4;

  private final List<Place> places;
  private final Optional<Duration> timeout;
  private final PrintWriter err;
  private final MembersClient members = new MembersClient();
  private final Set<String> seen = new HashSet<>();
  private int asked;
  private String printed = "";
  private long printedAt;
  private long advancedAt;
  private boolean begun;

  /**
   * @param places the nodes to ask, each until it fails
   * @param timeout for the time without progress, if the operator has given one
   */
  ReplacementWatch(List<Place> places, Optional<Duration> timeout, PrintWriter err) {
    this.places = places;
    this.timeout = timeout;
    this.err = err;
  }

  /**
   * Returns the successor's name when it has its votes and data.
   *
   * @param onAbsent runs once, if the successor has not started
   */
  String await(ObjectNode request, Runnable onAbsent) {
    advancedAt = System.nanoTime();
    int done = 0;
    while (true) {
      JsonNode now = ask(request);
      String stage = now.path("stage").asText();
      String progress = now.path("progress").asText();
      done = stage.equals("done") ? done + 1 : 0;
      if (done == DONE_IN_A_ROW) {
        return now.path("successor").asText();
      } else if (now.path("state").asText().equals("refused")) {
        throw CommandFailure.failed(progress + outcome(stage));
      } else if (stage.equals("start") && !begun && !seen.contains(stage)) {
        onAbsent.run();
      }
      begun |= Set.of("votes", "data", "done").contains(stage);
      if (seen.add(stage) || (now.path("state").asText().equals("moving") && seen.add(progress))) {
        advancedAt = System.nanoTime();
      }
      if (done == 0) {
        print(stage, progress);
        failAfterStandstill(stage, progress);
      }
      if (!Waits.pause(POLL)) {
        throw CommandFailure.failed("interrupted" + outcome(stage));
      }
    }
  }

  private JsonNode ask(ObjectNode request) {
    MembersClient.Answer answer = members.send(places.get(asked), request, ANSWER_LIMIT);
    boolean isLeaderless = answer.json().path("stage").asText().equals("check");
    if (answer.isInDoubt() || isLeaderless) {
      asked = (asked + 1) % places.size();
    }
    if (answer.isInDoubt()) {
      begun = true;
      return request
          .objectNode()
          .put("stage", "check")
          .put("progress", answer.node() + " is silent");
    } else if (!answer.isDone()) {
      throw answer.failure();
    }
    return answer.json();
  }

  private void print(String stage, String progress) {
    String line = stage + ": " + progress;
    boolean isDue =
        !printed.startsWith(stage) || System.nanoTime() - printedAt >= BETWEEN_LINES.toNanos();
    if (isDue && !line.equals(printed)) {
      err.println(line);
      err.flush();
      printed = line;
      printedAt = System.nanoTime();
    }
  }

  private void failAfterStandstill(String stage, String progress) {
    Duration limit = timeout.orElse(stage.equals("start") ? START_LIMIT : STANDSTILL_LIMIT);
    if (System.nanoTime() - advancedAt > limit.toNanos()) {
      throw new CommandFailure(
          begun ? ExitCode.FAILED : ExitCode.DEGRADED,
          "no progress for %s s: %s%s\nMend that, and run the command again."
              .formatted(limit.toSeconds(), progress, outcome(stage)));
    }
  }

  private String outcome(String stage) {
    if (stage.equals("data")) {
      return "\nThe successor has its votes, but not all data. Where only the old node has them, `troupe members remove --force` gives them up.";
    }
    return begun ? "" : "\nThis run has not changed the cluster.";
  }
}
