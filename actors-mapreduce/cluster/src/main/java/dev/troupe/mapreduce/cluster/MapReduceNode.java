package dev.troupe.mapreduce.cluster;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.cluster.Once;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.RegistryStatus;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.client.RequestRepeater;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.task.limits.LimitStatus;
import dev.troupe.net.NodeClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.annotation.InternalApi;

/**
 * MapReduce on one member of a Pekko cluster: a worker, a client, and on a voter the registry with
 * the jobs' coordinators when its turn comes. It starts the {@link GfsNode} too. Start it on every
 * voter, as any of them may come to have the registry.
 */
public final class MapReduceNode implements Extension {
  /** The role of the members with a worker, and the name of its folder. */
  public static final String ROLE = "mapreduce";

  private static final String CLIENT = "mapreduce-member-client";
  private static final NodeExtensionId<MapReduceNode> ID =
      new NodeExtensionId<>(
          system -> new MapReduceNode(system, WorkerSettings.of(ClusterNode.get(system))));

  private final ClusterNode node;
  private final MapReduceSettings settings;
  private final RegistryHost registry;
  private final Optional<WorkerHost> worker;
  private final Supplier<ActorRef<RequestRepeater.Command>> requests = new Once<>(this::connect);
  private final Supplier<MapReduceClient> client =
      new Once<>(() -> new MapReduceClient(requests.get()));
  private final Supplier<ApplicationJobs> jobs;
  private final ApplicationChains chains = new ApplicationChains();

  private MapReduceNode(ActorSystem<?> system, Optional<WorkerSettings> work) {
    settings = MapReduceSettings.of(system.settings().config());
    node = ClusterNode.get(system);
    GfsNode gfs = GfsNode.get(system);
    jobs = new Once<>(() -> new ApplicationJobs(system, gfs.client(), client()));
    registry = new RegistryHost(node, gfs, settings);
    worker =
        work.map(
            own ->
                new WorkerHost(
                    node, gfs, node.network(), settings, own, registry::address, this::client));
    node.atStop(this::stop);
  }

  /**
   * The one of this ActorSystem. The first call starts it, and does not wait for the cluster.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static MapReduceNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /**
   * Starts it for a program that has settings of its own, before anything calls {@link #get}.
   *
   * @param worker in place of {@code troupe.cluster.mapreduce}; empty for a member without one
   */
  @InternalApi
  public static MapReduceNode start(
      ClassicActorSystemProvider system, Optional<WorkerSettings> worker) {
    return ID.start(system, typed -> new MapReduceNode(typed, worker));
  }

  /**
   * The client that all callers on this member share. While the cluster forms or the registry
   * moves, its calls wait for up to {@code troupe.mapreduce.client.timeout}.
   */
  public MapReduceClient client() {
    return client.get();
  }

  /** What tasks have printed in their child JVMs, on whichever member they ran. */
  public TaskLogs logs() {
    return new TaskLogs(
        requests.get(),
        () ->
            node.directory().playing(ROLE).stream()
                .map(there -> there.address(MapReduceActors.WORKER))
                .toList());
  }

  private ActorRef<RequestRepeater.Command> connect() {
    var repeater =
        RequestRepeater.create(
            settings.client(), NodeClock.system(), node.network(), registry::address, CLIENT);
    return node.system().systemActorOf(repeater, CLIENT, Props.empty());
  }

  /** Begins a job with one input and no parameters. */
  public CompletionStage<JobStatus> submit(Job job, String input, String outputFolder) {
    return submit(job, List.of(input), outputFolder, Map.of());
  }

  /**
   * Begins a job whose classes are on the class path of all workers, under a new id. The stage
   * completes when the job is in the journal; {@link MapReduceClient#whenEnded} tells its end. It
   * fails with an {@link dev.troupe.mapreduce.api.InvalidJobException} if the classes do not fit.
   *
   * @param job only its {@link Job#define} is called: the tasks make their own objects
   * @param inputs files or folders in GFS
   * @param outputFolder a path in GFS that does not exist
   * @param parameters for the job's classes, and those of every job, such as {@code job.reducers}
   */
  public CompletionStage<JobStatus> submit(
      Job job, List<String> inputs, String outputFolder, Map<String, String> parameters) {
    return jobs.get().submit(job, List.copyOf(inputs), outputFolder, Map.copyOf(parameters));
  }

  /**
   * Begins a chain or pipeline that the cluster runs to its end, as one job. Its class must be on
   * the class path of all workers. After the loss of a node its code runs again, and gets the
   * results of the steps that have finished; if it asks for other steps then, it fails.
   *
   * @param parameters with {@code job.key}, the stage has the status of the work that runs or is
   *     done under that key, if there is any
   */
  public CompletionStage<JobStatus> submit(
      Class<? extends Chain> chain,
      List<String> inputs,
      String outputFolder,
      Map<String, String> parameters) {
    return jobs.get().submit(chain, List.copyOf(inputs), outputFolder, Map.copyOf(parameters));
  }

  /**
   * Runs a chain of jobs on a thread of this member. Unlike a job it does not outlive the member.
   * Cancelling the stage ends it. With {@code job.key} it is submitted by its class instead, and
   * the stage only waits for its end.
   *
   * @return completes with the status of the step that has become the output, or that has failed
   */
  public CompletionStage<JobStatus> run(
      Chain chain, List<String> inputs, String outputFolder, Map<String, String> parameters) {
    if (parameters.containsKey(JobKey.NAME)) {
      return jobs.get()
          .runWithKey(chain, List.copyOf(inputs), outputFolder, Map.copyOf(parameters));
    }
    return chains.run(
        jobs.get().submission(), chain, List.copyOf(inputs), outputFolder, Map.copyOf(parameters));
  }

  /**
   * The lines of a job's text output, file after file. They have to fit into memory; stream a large
   * output with {@link dev.troupe.gfs.Gfs#read(String)}.
   *
   * @param ended unless the job is done, the stage fails with an {@link IllegalStateException} that
   *     has the job's error. It also fails so if the output has folders, as several outputs are.
   */
  public CompletionStage<List<String>> outputLines(JobStatus ended) {
    return jobs.get().outputLines(ended);
  }

  /** The name of the node that has the registry now, where known. */
  public Optional<String> registryNode() {
    return registry.node();
  }

  /** How many jobs there are; none unless this node has the registry. */
  public RegistryStatus registryStatus() {
    return registry.status();
  }

  /** How this member's worker stands; empty if it has none. */
  public Optional<WorkerStatus> workerStatus() {
    return worker.map(WorkerHost::status);
  }

  /** Why this member's worker takes no tasks of users' jobs; empty if it does, or there is none. */
  @InternalApi
  public String whyNoSandbox() {
    return worker.map(WorkerHost::whyNoSandbox).orElse("");
  }

  /** The limits of this member's tasks; empty if it has no worker. */
  @InternalApi
  public Optional<LimitStatus> taskLimits() {
    return worker.map(WorkerHost::limits);
  }

  /** Its actors below {@code /system} that never end, for a check of health. */
  @InternalApi
  public List<String> actors() {
    List<String> all = new ArrayList<>(registry.actors());
    worker.ifPresent(one -> all.add(MapReduceActors.WORKER));
    return all;
  }

  /**
   * Ends this member's tasks, which then run elsewhere, and its chains. The coordinated shutdown
   * calls it; further calls do nothing.
   */
  public void stop() {
    chains.stop();
    worker.ifPresent(WorkerHost::stop);
  }
}
