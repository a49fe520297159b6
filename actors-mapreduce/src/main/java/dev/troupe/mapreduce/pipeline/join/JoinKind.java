package dev.troupe.mapreduce.pipeline.join;

import org.apache.pekko.annotation.InternalApi;

/** Says which rows without a partner a join keeps. */
@InternalApi
public enum JoinKind {
  INNER("join"),
  LEFT("leftJoin"),
  FULL("fullJoin");

  final String method;

  JoinKind(String method) {
    this.method = method;
  }
}
