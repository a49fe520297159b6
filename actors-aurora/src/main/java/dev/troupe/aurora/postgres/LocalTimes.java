package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.tokens.TokenEditor;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.regex.Pattern;

/** Refuses SQLite's modifiers for local time, which do not know a session's zone. */
final class LocalTimes {
  private static final Pattern MODIFIER = Pattern.compile("(?i)'(localtime|utc)'");
  private static final Set<String> FUNCTIONS =
      Set.of("DATE", "TIME", "DATETIME", "JULIANDAY", "UNIXEPOCH", "STRFTIME");

  private LocalTimes() {}

  static void refuse(String sql, ZoneId zone) {
    if (zone.equals(ZoneOffset.UTC) || !MODIFIER.matcher(sql).find()) {
      return;
    }
    TokenEditor tokens = new TokenEditor(sql);
    for (int at = 0; at < tokens.size(); at++) {
      if (FUNCTIONS.contains(tokens.keyword(at))
          && tokens.text(at + 1).equals("(")
          && tokens.elements(at + 1).stream()
              .map(tokens::text)
              .anyMatch(MODIFIER.asMatchPredicate())) {
        throw new PgError(
            "0A000",
            "SQLite's local time is UTC, not the session's "
                + zone
                + "; replace 'localtime' or 'utc' by an offset such as '+05:30', or SET TIME ZONE 'UTC'");
      }
    }
  }
}
