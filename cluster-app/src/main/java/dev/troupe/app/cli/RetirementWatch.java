package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.ops.Waits;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Supplier;

/** Follows a node's retirement to its end. That may take hours, so only a standstill is limited. */
final class RetirementWatch {
  private static final Duration POLL = Duration.ofMillis(300);
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(2);

  private RetirementWatch() {}

  /**
   * Returns when the node may leave.
   *
   * @param ask gives the answer of {@code POST /members} to {@code retire}
   * @param limit how long the progress may stay the same
   */
  static void await(String name, Supplier<JsonNode> ask, Duration limit, PrintWriter err) {
    String last = "";
    String printed = "";
    long changedAt = System.nanoTime();
    long printedAt = changedAt - BETWEEN_LINES.toNanos();
    boolean begun = false;
    for (JsonNode now = ask.get(); !now.path("mayLeave").asBoolean(); now = ask.get()) {
      String progress = now.path("progress").asText();
      begun |= now.path("begun").asBoolean();
      if (!progress.equals(last)) {
        last = progress;
        changedAt = System.nanoTime();
      }
      if (!progress.equals(printed) && System.nanoTime() - printedAt >= BETWEEN_LINES.toNanos()) {
        err.println("retiring " + name + ": " + progress);
        err.flush();
        printed = progress;
        printedAt = System.nanoTime();
      }
      if (System.nanoTime() - changedAt > limit.toNanos() || !Waits.pause(POLL)) {
        throw standstill(name, progress, begun, limit);
      }
    }
  }

  private static CommandFailure standstill(
      String name, String progress, boolean begun, Duration limit) {
    if (!begun) {
      return new CommandFailure(ExitCode.DEGRADED, name + " is not removed: " + progress);
    }
    return new CommandFailure(
        ExitCode.FAILED,
        """
        %s is not removed, and must keep its data: no progress for %s s: %s
        The node goes on handing over. Ask again, or let it stay by --cancel, or give up what \
        only it has by --force."""
            .formatted(name, limit.toSeconds(), progress));
  }
}
