package dev.troupe.app.mapreduce;

import dev.troupe.app.calls.NodeSocket;
import dev.troupe.gfs.common.GfsAudit;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.Origin;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Places and opens the {@link NodeSocket} for {@link JobCalls}. */
final class JobSocket {

  /** A command that follows its job has two. */
  static final int MAX_CONNECTIONS = 8;

  private JobSocket() {}

  static Path path(Path data, String node, int httpPort) {
    return NodeSocket.path(data.resolve("job-socket"), node, httpPort);
  }

  static NodeSocket open(
      Path data,
      String node,
      int httpPort,
      JobFiles files,
      Supplier<MapReduceClient> jobs,
      Audit audit) {
    Path path = path(data, node, httpPort);
    JobCalls calls = new DirectJobCalls(jobs, files, path.getParent());
    return NodeSocket.open(
        path,
        MAX_CONNECTIONS,
        JobCalls.class,
        call ->
            switch (call.method().getName()) {
              case "submit" ->
                  new AuditedJobs(audit, Origin.SOCKET, jobs.get())
                      .submit((String) call.arguments().get(0), (JobSpec) call.arguments().get(1));
              case "kill" ->
                  new AuditedJobs(audit, Origin.SOCKET, jobs.get())
                      .kill((String) call.arguments().get(0));
              case "merge" ->
                  GfsAudit.merging(
                      audit,
                      Origin.SOCKET,
                      (FolderMerge) call.arguments().get(0),
                      calls.merge((FolderMerge) call.arguments().get(0)));
              default -> (CompletionStage<?>) call.on(calls);
            });
  }
}
