package dev.troupe.app.mapreduce;

import dev.troupe.app.socket.NodeSocket;
import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.MapReduceClient;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Places and opens the {@link NodeSocket} for {@link JobCalls}. */
final class JobSocket {

  /** A command that follows its job has two. */
  static final int MOST_CONNECTIONS = 8;

  private JobSocket() {}

  static Path path(Path data, String node, int httpPort) {
    return NodeSocket.path(data.resolve("job-socket"), node, httpPort);
  }

  static NodeSocket open(
      Path data, String node, int httpPort, JobFiles files, Supplier<MapReduceClient> jobs) {
    Path path = path(data, node, httpPort);
    JobCalls calls = new DirectJobCalls(jobs, files, path.getParent());
    return NodeSocket.open(
        path, MOST_CONNECTIONS, JobCalls.class, call -> (CompletionStage<?>) call.on(calls));
  }
}
