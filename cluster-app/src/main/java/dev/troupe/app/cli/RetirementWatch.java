package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.process.Waits;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Follows a node's retirement to its end. That may take hours, so only a standstill is limited. */
final class RetirementWatch {
  private static final Duration POLL = Duration.ofMillis(300);
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(2);

  private final String name;
  private final PrintWriter err;
  private final Set<String> seen = new HashSet<>();
  private String printed = "";
  private long printedAt = System.nanoTime() - BETWEEN_LINES.toNanos();
  private boolean begun;

  RetirementWatch(String name, PrintWriter err) {
    this.name = name;
    this.err = err;
  }

  /**
   * Returns the last answer when the node may leave.
   *
   * @param ask gives the answer of {@code POST /members} to {@code retire}
   * @param limit for the time without progress
   */
  JsonNode await(Supplier<JsonNode> ask, Duration limit) {
    long advancedAt = System.nanoTime();
    while (true) {
      JsonNode now = ask.get();
      begun |= now.path("begun").asBoolean();
      if (now.path("mayLeave").asBoolean()) {
        return now;
      } else if (hasAdvanced(now)) {
        advancedAt = System.nanoTime();
      }
      String progress = now.path("progress").asText();
      print(progress);
      if (System.nanoTime() - advancedAt > limit.toNanos() || !Waits.pause(POLL)) {
        throw new CommandFailure(
            ExitCode.DEGRADED,
            "%s is not removed: no progress for %s s: %s"
                .formatted(name, limit.toSeconds(), progress));
      }
    }
  }

  /** Neither a new reason to wait is progress, nor a return to an earlier figure. */
  private boolean hasAdvanced(JsonNode answer) {
    boolean advanced = false;
    for (Map.Entry<String, JsonNode> service : answer.path("services").properties()) {
      if (!service.getValue().path("state").asText().equals("waiting")) {
        advanced |= seen.add(service.toString());
      }
    }
    return advanced;
  }

  private void print(String progress) {
    if (!progress.equals(printed) && System.nanoTime() - printedAt >= BETWEEN_LINES.toNanos()) {
      err.println("retiring " + name + ": " + progress);
      err.flush();
      printed = progress;
      printedAt = System.nanoTime();
    }
  }

  /** Status 3 and 4 say that nothing has begun, so they do not fit a node that retires. */
  CommandFailure explain(CommandFailure failure) {
    if (!begun || failure.exitCode() == ExitCode.FAILED) {
      return failure;
    }
    return CommandFailure.failed(
        failure.getMessage()
            + "\nThe node must keep its data, and goes on handing them over. Ask again, or let it"
            + " stay by --cancel, or give up what only it has by --force.",
        failure);
  }
}
