package dev.troupe.app.mapreduce;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.calls.Gateway;
import dev.troupe.app.calls.NodeSocket;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.mapreduce.RegistryStatus;
import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.task.sandbox.Sandboxes;
import dev.troupe.net.users.Users;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Shows MapReduce in the status and the metrics of the node with this name. */
record MapReducePart(
    String name,
    MapReduceNode node,
    NodeSocket socket,
    int mostWaiting,
    Gateway gateway,
    Users users)
    implements NodeService.Running {

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    WorkerStatus now = node.workerStatus().orElseThrow();
    ServiceStatus status =
        now.slots() > 0 ? ServiceStatus.ready() : ServiceStatus.unready("the worker is starting");
    ObjectNode details = Json.MAPPER.valueToTree(now);
    String registry = node.registryNode().orElse("");
    details.put("registry", registry);
    if (registry.equals(name)) {
      details.set("coordinates", Json.MAPPER.valueToTree(node.registryStatus()));
      damage(node.registryStatus(), mostWaiting).ifPresent(status::degrade);
    }
    node.taskLimits().ifPresent(it -> details.set("taskLimits", Json.MAPPER.valueToTree(it)));
    String noSandbox = node.whyNoSandbox();
    if (users.hasWriterOf(JobOwner.SYSTEM) && !noSandbox.equals(Sandboxes.UNTRIED)) {
      details.put("sandbox", noSandbox.isEmpty());
      if (!noSandbox.isEmpty()) {
        status.degrade("it takes no tasks of users' jobs: " + noSandbox);
      }
    }
    status.details().setAll(details);
    return CompletableFuture.completedFuture(status);
  }

  static Optional<String> damage(RegistryStatus jobs, int mostWaiting) {
    return jobs.waiting() < mostWaiting
        ? Optional.empty()
        : Optional.of(
            "new jobs are refused; `troupe mr kill` some, or raise troupe.mapreduce.waiting-jobs");
  }

  @Override
  public List<String> actors() {
    return node.actors();
  }

  @Override
  public void bindTo(MeterRegistry meters) {
    MapReduceMeters.bind(meters, node);
  }

  @Override
  public List<Panel> panels() {
    return List.of(JobsPanel.of(node));
  }

  @Override
  public Map<String, NodeService.Route> routes() {
    return gateway.routes();
  }

  @Override
  public void close() {
    gateway.close();
    socket.close();
    node.stop();
  }
}
