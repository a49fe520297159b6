package dev.troupe.app.mapreduce.cli;

import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.MapReduceConnection;
import dev.troupe.app.mapreduce.watch.KeptClient;
import java.io.IOException;

/** A command of MapReduce that speaks through a node of this machine where it can. */
abstract class MrClientBase extends MrBase {

  /** Null unless the command runs many times. */
  KeptClient kept;

  @Override
  int execute() throws IOException, InterruptedException {
    if (kept != null) {
      return speak(kept.get());
    }
    try (JobClient client = mr.throughNode().orElse(null)) {
      return client == null ? super.execute() : speak(client);
    }
  }

  @Override
  final int speak(MapReduceConnection connection) throws IOException, InterruptedException {
    return speak(JobClient.of(connection));
  }

  abstract int speak(JobClient client) throws IOException, InterruptedException;
}
