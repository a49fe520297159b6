package dev.troupe.mapreduce.cluster;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.mapreduce.cluster.driver.DriverHost;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.scratch.ScratchFiles;
import dev.troupe.mapreduce.scratch.ScratchGuard;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.mapreduce.task.limits.LimitStatus;
import dev.troupe.mapreduce.worker.TaskLogFolder;
import dev.troupe.mapreduce.worker.TaskLogServer;
import dev.troupe.mapreduce.worker.Worker;
import dev.troupe.mapreduce.worker.WorkerSetup;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A member's worker. */
final class WorkerHost {
  private static final String RACK = "troupe.gfs.chunkserver.rack";

  private final Gfs files;
  private final MemberRunner runner;
  private volatile WorkerStatus status = WorkerStatus.STARTING;
  private volatile boolean stopped;

  WorkerHost(
      ClusterNode node,
      GfsNode gfs,
      Network network,
      MapReduceSettings settings,
      WorkerSettings own,
      Supplier<Address> registry,
      Supplier<MapReduceClient> client) {
    ActorSystem<?> system = node.system();
    Path folder = node.folder(MapReduceNode.ROLE);
    Executor io = node.diskJobs();
    TaskLogFolder logs =
        new TaskLogFolder(
            folder.resolve("logs"),
            TaskLogFolder.Limits.of(system.settings().config()),
            NodeClock.system());
    runner = new MemberRunner(system, own, folder.resolve("children"), logs);
    files = gfs.connect(node.network());
    WorkerSetup setup =
        new WorkerSetup(
            system.settings().config().getString(RACK),
            own.slots(),
            settings,
            NodeClock.system(),
            new SecureRandom(),
            network,
            () -> stopped ? null : registry.get(),
            new GfsJobFiles(files, system),
            runner,
            io,
            folder.resolve("jobs"),
            node::clusterVersion,
            now -> status = now);
    ScratchFiles scratch = new ScratchFiles(setup.folder(), runner::processes, Optional.of(logs));
    AccountSpace space =
        new AccountSpace(
            DiskBudget.of(system).forScratch(MapReduceNode.ROLE, folder, scratch::bytes));
    system.systemActorOf(
        restarting(Worker.create(setup, ScratchGuard.within(space, scratch))),
        MapReduceActors.WORKER,
        Props.empty());
    system.systemActorOf(
        restarting(TaskLogServer.create(logs, network, io)), "mapreduce-logs", Props.empty());
    Path drivers = folder.resolve("drivers");
    try {
      Folders.delete(drivers);
    } catch (IOException e) {
      system.log().warn("Files of a chain's driver are left behind: {}", e.toString());
    }
    system.systemActorOf(
        restarting(
            DriverHost.create(
                new DriverHost.Setup(
                    network,
                    client,
                    setup.files(),
                    runner,
                    drivers,
                    settings.heartbeatInterval(),
                    node::clusterVersion))),
        MapReduceActors.DRIVERS,
        Props.empty());
    node.announce(MapReduceNode.ROLE);
  }

  /** One failure, of a full disk for instance, must not end it until the node is started anew. */
  static <T> Behavior<T> restarting(Behavior<T> behavior) {
    return Behaviors.supervise(behavior)
        .onFailure(
            SupervisorStrategy.restartWithBackoff(
                Duration.ofMillis(200), Duration.ofSeconds(10), 0.2));
  }

  LimitStatus limits() {
    return runner.limits();
  }

  String whyNoSandbox() {
    return runner.whyNoSandbox();
  }

  WorkerStatus status() {
    return status;
  }

  /** It falls silent first: a task that it still got would fail, and cost its job an attempt. */
  void stop() {
    stopped = true;
    runner.close();
    files.close();
  }
}
