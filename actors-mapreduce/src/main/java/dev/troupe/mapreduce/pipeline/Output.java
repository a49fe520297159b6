package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Node;

/** A table and the form in which it is written; {@link Table#write} makes it. */
public final class Output {
  private final Node table;
  private final Destination destination;

  Output(Node table, Destination destination) {
    this.table = table;
    this.destination = destination;
  }

  Node table() {
    return table;
  }

  Destination destination() {
    return destination;
  }
}
