package dev.troupe.app.vm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.TextTable;
import dev.troupe.app.node.settings.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** The answers of {@link GuestClient}, for people. */
public final class GuestText {
  private GuestText() {}

  /** One line for each guest. */
  public static String table(JsonNode list) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "GUEST",
            "PRIMARY",
            "BACKUP",
            "LAG",
            "LOG",
            "MEMORY",
            "CONNECTIONS",
            "PORTS",
            "CHECKPOINT",
            "STATE"));
    for (JsonNode guest : list.path("guests")) {
      StringJoiner ports = new StringJoiner(",").setEmptyValue("-");
      guest
          .path("gateways")
          .forEach(it -> ports.add(it.path("node").asText() + ":" + it.path("port")));
      rows.add(
          List.of(
              guest.path("name").asText(),
              guest.path("primary").asText("-"),
              guest.path("backup").asText("-"),
              guest.path("lagMillis") + " ms",
              String.format(Locale.ROOT, "%,d B/s", guest.path("logBytesPerSecond").asLong()),
              String.format(Locale.ROOT, "%,.1f MB", guest.path("memoryBytes").asLong() / 1e6),
              guest.path("connections").asText(),
              ports.toString(),
              age(guest.path("checkpointAgeSeconds")),
              state(guest)));
    }
    return TextTable.of(rows);
  }

  private static String age(JsonNode seconds) {
    if (!seconds.isNumber()) {
      return "-";
    }
    Duration age = Duration.ofSeconds(seconds.asLong());
    if (age.toHours() >= 2) {
      return age.toHours() + " h old";
    }
    return age.toMinutes() >= 2 ? age.toMinutes() + " min old" : age.toSeconds() + " s old";
  }

  /** Where a guest runs, and where its clients connect. */
  public static String describe(JsonNode guest) {
    StringBuilder text =
        new StringBuilder(guest.path("name").asText()).append(": ").append(state(guest));
    for (String copy : List.of("primary", "backup")) {
      if (guest.path(copy).isTextual()) {
        text.append(", ").append(copy).append(" on ").append(guest.path(copy).asText());
      }
    }
    for (JsonNode gateway : guest.path("gateways")) {
      String problem = gateway.path("problem").asText();
      text.append("\n  ")
          .append(gateway.path("node").asText())
          .append(" at ")
          .append(Member.withPort(gateway.path("host").asText(), gateway.path("port").asInt()))
          .append(problem.isEmpty() ? "" : " (" + problem + ")");
    }
    return text + "\n";
  }

  static String state(JsonNode guest) {
    String detail = TextTable.visible(guest.path("detail").asText());
    long differed = guest.path("divergences").asLong();
    return guest.path("state").asText()
        + (detail.isEmpty() ? "" : " (" + detail + ")")
        + (differed == 0 ? "" : ", " + differed + " BACKUPS DIFFERED");
  }
}
