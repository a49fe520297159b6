package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.audit.AuditClient;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.LocalOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command that prints the cluster's audit log. */
@Command(
    name = "audit",
    description = {
      "Prints who has changed what, as lines of JSON.",
      "It merges all nodes' audit logs by time, and needs an administrator."
    },
    footer = {
      "",
      "A TIME is an age such as 30m, 24h or 7d, a day in UTC such as 2027-01-04,",
      "or a moment such as 2027-01-04T09:30:00+01:00.",
      "The status is 3 if lines are missing, as those of a node that is down."
    })
final class AuditCommand extends BaseCommand {
  private static final Pattern AGE = Pattern.compile("(\\d{1,5})([smhd])");
  private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

  @Mixin private LocalOptions options;

  @Option(names = "--since", paramLabel = "TIME", description = "Only lines from then on.")
  private String since;

  @Option(names = "--until", paramLabel = "TIME", description = "Only lines before then.")
  private String until;

  @Override
  public Integer call() throws IOException {
    Instant now = Instant.now();
    List<String> problems =
        new AuditClient(options::require)
            .read(
                since == null ? Instant.EPOCH : time(since, now),
                until == null ? NEVER : time(until, now),
                this::print);
    problems.forEach(why -> err().println("troupe: lines are missing: " + why));
    err().flush();
    return problems.isEmpty() ? ExitCode.OK : ExitCode.DEGRADED;
  }

  private void print(List<String> lines) {
    PrintWriter out = out();
    lines.forEach(line -> out.append(line).append('\n'));
    if (out.checkError()) {
      throw CommandFailure.failed("standard output takes no more lines");
    }
  }

  static Instant time(String text, Instant now) {
    Matcher age = AGE.matcher(text);
    try {
      if (age.matches()) {
        return now.minus(Duration.parse((text.endsWith("d") ? "P" : "PT") + text));
      }
      return text.contains("T")
          ? OffsetDateTime.parse(text).toInstant()
          : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
    } catch (DateTimeException e) {
      throw CommandFailure.usage(
          "'" + text + "' is no time; write 24h, 2027-01-04 or 2027-01-04T09:30:00Z", e);
    }
  }
}
