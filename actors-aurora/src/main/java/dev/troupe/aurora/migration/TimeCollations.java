package dev.troupe.aurora.migration;

import dev.troupe.aurora.tokens.TokenEditor;

/** The port of cluster version 6 puts a collation behind a time. The engine needs none. */
public final class TimeCollations {
  private static final String PREFIX = "TROUPE_TIME_";

  private TimeCollations() {}

  /** The statement without them. */
  public static String removed(String sql) {
    if (!sql.contains("COLLATE " + PREFIX)) {
      return sql;
    }
    TokenEditor tokens = new TokenEditor(sql);
    for (int at = 0; at < tokens.size(); at++) {
      if (tokens.text(at).equals("COLLATE") && tokens.text(at + 1).startsWith(PREFIX)) {
        tokens.replace(at, at + 1, "");
      }
    }
    return tokens.edited();
  }
}
