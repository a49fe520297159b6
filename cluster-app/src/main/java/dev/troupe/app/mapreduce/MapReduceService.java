package dev.troupe.app.mapreduce;

import com.typesafe.config.Config;
import dev.troupe.app.gfs.GfsService;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.cluster.WorkerSettings;
import dev.troupe.mapreduce.cluster.WorkerSettings.ClassPathJobs;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.task.child.ChildSettings;
import dev.troupe.mapreduce.task.limits.LimitSettings;
import dev.troupe.mapreduce.task.sandbox.SandboxSettings;
import dev.troupe.mapreduce.worker.TaskLogFolder;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.users.Users;
import java.util.Optional;

/**
 * MapReduce: a worker on each node that plays it, and the registry of jobs, with their
 * coordinators, on one of them.
 */
@ServiceSpec(
    role = MapReduceService.NAME,
    needs = GfsService.NAME,
    pinSetting = "troupe.mapreduce.registry-node",
    processorsSetting = "troupe.mapreduce.slots",
    settings = "mapreduce",
    commands = {"dev.troupe.app.mapreduce.cli.MrCommand$All", "dev.troupe.app.table.TableCommand"},
    simulations = "dev.troupe.app.mapreduce.cli.SimMapReduceCommand",
    withoutBackup = "its jobs and their history are in no backup; their output is in gfs")
public final class MapReduceService implements NodeService {

  /** Its role. */
  public static final String NAME = MapReduceNode.ROLE;

  @Override
  public void check(Config config) {
    MapReduceSettings.of(config);
    ChildSettings.of(config);
    ChildSettings.keepWarm(config);
    SandboxSettings.of(config);
    LimitSettings.of(config);
    TaskLogFolder.Limits.of(config);
  }

  /** Pieces of map output that are read, sent or written at the same time. */
  @Override
  public long heapBytes(Config config, NodeSettings node) {
    MapReduceSettings settings = MapReduceSettings.of(config);
    int slots = slots(settings, node);
    MapReduceSettings.Shuffle shuffle = settings.shuffle();
    return (long) shuffle.piece() * (slots * shuffle.window() + shuffle.reads());
  }

  /** By default the nodes of one machine share its processors. */
  private static int slots(MapReduceSettings settings, NodeSettings node) {
    if (settings.slots() > 0) {
      return settings.slots();
    }
    long neighbours =
        node.members().values().stream()
            .filter(member -> member.roles().contains(NAME))
            .filter(member -> member.host().equals(node.self().host()))
            .count();
    return (int) Math.max(1, Runtime.getRuntime().availableProcessors() / Math.max(1, neighbours));
  }

  @Override
  public Running start(NodeContext node) throws Exception {
    int slots = slots(MapReduceSettings.of(node.system().settings().config()), node.settings());
    // Users' classes come in a jar, and never run in the node's JVM or see its class path.
    WorkerSettings worker = new WorkerSettings(slots, ClassPathJobs.BUILT_IN, true);
    MapReduceNode started = MapReduceNode.start(node.system(), Optional.of(worker));
    GfsJobFiles files = new GfsJobFiles(GfsNode.get(node.system()).client(), node.system());
    return new MapReducePart(
        node.settings().name(),
        started,
        JobSocket.open(
            node.settings().data(),
            node.settings().name(),
            node.settings().httpPort(),
            files,
            started::client,
            Audit.get(node.system())),
        node.system().settings().config().getInt("troupe.mapreduce.waiting-jobs"),
        JobGateway.open(node, started),
        Users.get(node.system()));
  }

  @Override
  public void standBy(NodeContext node) {
    MapReduceNode.start(node.system(), Optional.empty());
  }
}
