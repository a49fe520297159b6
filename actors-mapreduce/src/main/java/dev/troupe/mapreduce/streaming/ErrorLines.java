package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Context;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program's standard error: counters and status lines, and text for the attempt's log. */
final class ErrorLines implements LineSplitter.Receiver {
  private static final int KEPT_LINES = 40;
  private static final int KEPT_CHARACTERS = 500;

  /** Scripts report a status for each record, which would soon exceed the limit of a log. */
  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(10);

  private final Pattern counter;
  private final String statusPrefix;
  private final Context<?, ?> context;
  private final PrintStream log;
  private final Deque<String> last = new ArrayDeque<>();
  private String unloggedStatus;
  private long statusLogged = System.nanoTime() - STATUS_INTERVAL.toNanos();

  ErrorLines(String reporterPrefix, Context<?, ?> context, PrintStream log) {
    this.counter =
        Pattern.compile(
            Pattern.quote(reporterPrefix) + "counter:\\s*+([^,]*),([^,]*),([+-]?\\d{1,18})\\s*");
    this.statusPrefix = reporterPrefix + "status:";
    this.context = context;
    this.log = log;
  }

  @Override
  public void line(byte[] bytes) {
    String line = new String(bytes, StandardCharsets.UTF_8);
    Matcher count = counter.matcher(line);
    if (count.matches()) {
      context.count(count.group(1) + "." + count.group(2), Long.parseLong(count.group(3)));
    } else if (line.startsWith(statusPrefix)) {
      unloggedStatus = line.substring(statusPrefix.length()).strip();
      if (System.nanoTime() - statusLogged >= STATUS_INTERVAL.toNanos()) {
        logStatus();
      }
    } else {
      log.println(line);
      last.addLast(line.substring(0, Math.min(line.length(), KEPT_CHARACTERS)));
      if (last.size() > KEPT_LINES) {
        last.removeFirst();
      }
    }
  }

  /** Logs the latest status, unless the log has it. */
  void logStatus() {
    if (unloggedStatus != null) {
      log.println("status: " + unloggedStatus);
      unloggedStatus = null;
      statusLogged = System.nanoTime();
    }
  }

  /** The last lines of text, which usually say why a program has failed. */
  String tail() {
    return String.join("\n", last);
  }
}
