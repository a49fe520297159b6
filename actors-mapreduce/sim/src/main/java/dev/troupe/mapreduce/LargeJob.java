package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.AskJob;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Job;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputsAt;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Refused;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ReportSeen;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Submit;
import dev.troupe.mapreduce.registry.JobRegistry;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.net.Address;
import dev.troupe.net.NetKryo;
import dev.troupe.net.Network;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/**
 * One job of the paper's size (§3.5) on the real registry and coordinator with their journals and
 * default settings, and on {@link ModelWorker}s. After a third of the map tasks a tenth of the
 * workers is killed for good, and after two thirds the coordinator's node crashes.
 */
@InternalApi
public final class LargeJob {

  /** The size of a job and its cluster. */
  public record Size(int maps, int reduces, int workers) {
    /** §3.5. */
    public static final Size PAPER = new Size(200_000, 5_000, 2_000);
  }

  /**
   * What a run has taken.
   *
   * @param heapBytes the most that was in use after a full collection, in the whole JVM; 0 if it
   *     was not measured
   * @param messageBytes of the largest message that registry or coordinator has sent
   */
  public record Result(
      JobStatus end,
      Duration virtual,
      long reports,
      long attempts,
      long heapBytes,
      int messageBytes) {}

  private static final String JOB = "large";
  private static final Address OWNER = new Address("owner", "", 0, "client");
  private static final Duration LATENCY = Duration.ofNanos(200_000);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration LIMIT = Duration.ofHours(1);
  private static final int SECONDS_BETWEEN_LINES = 20;
  private static final int WORKERS_IN_A_RACK = 40;

  /** What the replicated journal takes in one write. */
  private static final String SETTINGS = "troupe.kryo.maximum-message-size = 16 MiB";

  private final Size size;
  private final Sim sim;
  private final boolean measuresHeap;
  private final KryoCodec codec = KryoCodec.of(new MapReduceKryo(), new NetKryo());
  private final Map<String, ModelWorker> workers = new LinkedHashMap<>();
  private Consumer<KryoMessage> registry = message -> {};
  private JobStatus status;
  private int maxNodes;
  private long reports;
  private long attempts;
  private long heapBytes;
  private int messageBytes;

  private LargeJob(Size size, Sim sim, boolean measuresHeap) {
    this.size = size;
    this.sim = sim;
    this.measuresHeap = measuresHeap;
    ModelWorker.Outputs outputs = new ModelWorker.Outputs(size.maps());
    for (int i = 0; i < size.workers(); i++) {
      Address address =
          new Address("n" + i, "n" + i + ".example.com", 7413, MapReduceActors.WORKER);
      ModelWorker worker =
          new ModelWorker(
              sim,
              address,
              "rack" + i / WORKERS_IN_A_RACK,
              outputs,
              report -> {
                reports++;
                toRegistry(report);
              });
      workers.put(address.node(), worker);
      sim.schedule(
          SECOND.multipliedBy(i).dividedBy(size.workers()),
          () -> sim.every(SECOND, worker::heartbeat));
    }
  }

  /**
   * Runs the job to its end.
   *
   * @param progress gets a line now and then
   * @throws AssertionError if the job does not end well, with each task counted once
   */
  public static Result run(Size size, Consumer<String> progress) {
    return run(size, progress, true);
  }

  /**
   * @param measuresHeap at each line of progress, which takes a full collection
   */
  static Result run(Size size, Consumer<String> progress, boolean measuresHeap) {
    try (Sim sim = Sim.seeded(1, SimSettings.defaults().withNodeConfig(SETTINGS))) {
      return new LargeJob(size, sim, measuresHeap).run(progress);
    }
  }

  private Result run(Consumer<String> progress) {
    SimNode master = sim.node("master", this::master);
    sim.runFor(SECOND.multipliedBy(3));
    Duration begin = sim.now();
    toRegistry(new Submit(OWNER, 0, JOB, spec()));
    sim.every(SECOND, () -> toRegistry(new AskJob(OWNER, 0, JOB)));
    sim.every(SECOND.multipliedBy(SECONDS_BETWEEN_LINES), () -> progress.accept(line(begin)));
    awaitMaps(size.maps() / 3);
    workers.values().stream().limit(size.workers() / 10).forEach(ModelWorker::kill);
    progress.accept(line(begin) + "; " + size.workers() / 10 + " workers are killed");
    awaitMaps(size.maps() * 2 / 3);
    progress.accept(line(begin) + "; the coordinator's node crashes");
    registry = message -> {};
    master.crash();
    sim.schedule(SECOND, master::restart);
    sim.runUntil("the job ends", () -> status.phase().isLast(), LIMIT);
    if (status.phase() != JobPhase.DONE
        || status.counters().get(Counters.MAP_INPUT_RECORDS) != size.maps()
        || status.counters().get(Counters.REDUCE_OUTPUT_RECORDS) != size.reduces()) {
      throw sim.failure(Rule.COUNTED_ONCE, status.toString());
    }
    return new Result(status, sim.now().minus(begin), reports, attempts, heapBytes, messageBytes);
  }

  private JobSpec spec() {
    Map<String, String> parameters =
        Map.of("job.reducers", "" + size.reduces(), "job.split-bytes", "" + ModelFiles.CHUNK);
    return JobBuilder.describe(
        new WordCount(), List.of("/in"), "/out", parameters, Optional.empty());
  }

  private void awaitMaps(int done) {
    sim.runUntil("map tasks end", () -> status != null && status.maps().done() >= done, LIMIT);
  }

  private String line(Duration begin) {
    return String.format(
        Locale.ROOT,
        "%4d s: %,d map tasks and %,d reduce tasks done%s",
        sim.now().minus(begin).toSeconds(),
        status.maps().done(),
        status.reduces().done(),
        measuresHeap ? ", heap " + measureHeap() / 1_000_000 + " MB" : "");
  }

  private long measureHeap() {
    ManagementFactory.getMemoryMXBean().gc();
    long used = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    heapBytes = Math.max(heapBytes, used);
    return used;
  }

  // ---- the coordinator's node

  private Behavior<?> master(SimNodeContext world) {
    return Behaviors.<JobRegistry.Command>setup(
        context ->
            JobRegistry.create(
                MapReduceSettings.of(context.getSystem().settings().config()),
                new SimulatedNetwork(world),
                new ModelNetwork(),
                new ModelFiles(size.maps(), List.copyOf(workers.keySet())),
                jobs -> {}));
  }

  private void toRegistry(KryoMessage message) {
    sim.schedule(LATENCY, () -> registry.accept(message));
  }

  /** Loses nothing, and hands messages over as they are. */
  private final class ModelNetwork implements Network {

    @Override
    public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
      registry = message -> receiver.tell(type.cast(message));
      return SimulatedNetwork.address("master", actor);
    }

    @Override
    public void unregister(String actor) {}

    @Override
    public void send(Address to, KryoMessage message) {
      measure(message);
      if (message instanceof Job job) {
        status = job.status();
      } else if (message instanceof Refused refused) {
        if (!refused.again()) {
          sim.found(Rule.ACCEPTED, refused.text());
        }
      } else if (!(message instanceof ReportSeen)) {
        attempts += message instanceof RunMap || message instanceof RunReduce ? 1 : 0;
        sim.schedule(LATENCY, () -> workers.get(to.node()).receive(message));
      }
    }

    /** Of the lists of nodes only the longest, or the run would be spent on them. */
    private void measure(KryoMessage message) {
      if (message instanceof OutputsAt news) {
        if (news.nodes().size() <= maxNodes) {
          return;
        }
        maxNodes = news.nodes().size();
      }
      messageBytes = Math.max(messageBytes, codec.toBytes(message).length);
    }
  }
}
