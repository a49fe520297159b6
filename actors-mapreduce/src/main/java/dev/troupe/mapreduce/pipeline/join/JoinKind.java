package dev.troupe.mapreduce.pipeline.join;

/** Says which rows without a partner a join keeps. */
public enum JoinKind {
  INNER("join"),
  LEFT("leftJoin"),
  FULL("fullJoin");

  final String method;

  JoinKind(String method) {
    this.method = method;
  }
}
