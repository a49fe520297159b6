package dev.troupe.app.gfs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import dev.troupe.app.node.ClusterDirectory;
import dev.troupe.app.node.Handover;
import dev.troupe.app.node.Masters;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.NodeSettings;
import dev.troupe.app.node.RetiringNodes;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.ops.ClusterView;
import dev.troupe.app.ops.Json;
import dev.troupe.gfs.ChunkServer;
import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Master;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.Retirement;
import dev.troupe.gfs.disk.FolderFiles;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file system: a chunkserver on each node that plays it, and the master on one of them. */
public final class GfsService implements NodeService {

  /** Its role. */
  public static final String NAME = "gfs";

  private static final String DISK_DISPATCHER = "troupe.gfs.chunkserver.disk-dispatcher";

  /** The actor of each node that hears of lost chunks. */
  private static final String LOSSES = "gfs-losses";

  /**
   * How often a chunkserver hears where the master is; it may not have been there the last time.
   */
  private static final Duration TELL = Duration.ofMillis(500);

  /** For writes that are under way when the node is told to stop. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void check(Config config) {
    GfsSettings.of(config);
    ChunkServerSettings.of(config);
    ClientSettings.of(config);
  }

  @Override
  public long heapBytes(Config config) {
    return ChunkServerSettings.of(config).memory();
  }

  @Override
  public long heapBytes(Config config, NodeSettings node) {
    boolean master =
        !Masters.arePinned(config, node.data())
            || node.home(NAME, config, Masters.SETTINGS.get(NAME)).equals(node.name());
    return heapBytes(config) + (master ? GfsSettings.of(config).master().heapBytes() : 0);
  }

  @Override
  public Running start(NodeContext node) throws Exception {
    Config config = node.system().settings().config();
    Path folder = node.folder(this);
    ChunkServerSettings settings = ChunkServerSettings.of(config);
    Part part = new Part(node);
    part.server =
        node.system()
            .systemActorOf(
                // A message that makes no sense costs no more than itself.
                Behaviors.supervise(
                        ChunkServer.create(
                            settings,
                            node.network(),
                            NodeClock.system(),
                            new SecureRandom(),
                            FolderFiles.of(folder, settings.openFiles()),
                            node.system()
                                .dispatchers()
                                .lookup(DispatcherSelector.fromConfig(DISK_DISPATCHER)),
                            part.last::set))
                    .onFailure(SupervisorStrategy.resume()),
                GfsActors.CHUNK_SERVER,
                Props.empty());
    ActorRef<LostChunks> losses =
        node.system()
            .systemActorOf(
                Behaviors.receiveMessage(
                    (LostChunks lost) -> {
                      part.alarm.hear(lost);
                      return Behaviors.same();
                    }),
                LOSSES,
                Props.empty());
    node.network().register(LOSSES, LostChunks.class, losses);
    part.actors.addAll(node.masters().host(NAME, GfsActors.MASTER, part::beginMaster));
    node.masters().onChange(part::tell);
    part.tell =
        node.system()
            .scheduler()
            .scheduleWithFixedDelay(
                Duration.ZERO, TELL, part::tell, node.system().executionContext());
    return part;
  }

  @Override
  public CompletionStage<Handover> retire(NodeContext here, String leaving, ClusterView cluster) {
    return GfsHandover.retire(here, leaving, cluster);
  }

  @Override
  public CompletionStage<?> keep(NodeContext here, String staying) {
    return GfsHandover.keep(here, staying);
  }

  /** This node's part of it. */
  private static final class Part implements Running {

    private static final Logger LOG = LoggerFactory.getLogger(Part.class);

    private final NodeContext node;
    private final List<String> actors = new ArrayList<>(List.of(GfsActors.CHUNK_SERVER));
    private final AtomicReference<ChunkServerStatus> last =
        new AtomicReference<>(ChunkServerStatus.STARTING);

    /** How the file system is, on the node that has the master. */
    private final AtomicReference<MasterStatus> files =
        new AtomicReference<>(MasterStatus.RECOVERING);

    private final LossAlarm alarm = new LossAlarm(System::nanoTime);
    private final AtomicBoolean closed = new AtomicBoolean();
    private ActorRef<ChunkServer.Command> server;
    private Cancellable tell;

    Part(NodeContext node) {
      this.node = node;
    }

    private Behavior<?> beginMaster(Masters.Run run) {
      run.atEnd(() -> onMaster(MasterStatus.RECOVERING));
      GfsSettings settings = GfsSettings.of(node.system().settings().config());
      return Master.create(
          settings, run.network(), NodeClock.system(), new SecureRandom(), this::onMaster);
    }

    private void onMaster(MasterStatus now) {
      files.set(now);
      RetiringNodes.of(node.system()).set(now.retiring().stream().map(Retirement::node).toList());
    }

    /** The name of its node; empty while that is not known. */
    private String master() {
      return node.masters().node(NAME).orElse("");
    }

    /**
     * The chunkserver hears where the master is, the master who seems to have failed, and all what
     * is lost.
     */
    private void tell() {
      SortedMap<String, ClusterDirectory.Node> nodes = node.cluster().nodes();
      ClusterDirectory.Node self = nodes.get(node.settings().name());
      ClusterDirectory.Node there = nodes.get(master());
      if (self == null || there == null) {
        return;
      }
      Address address = there.address(GfsActors.MASTER);
      node.network().send(self.address(GfsActors.CHUNK_SERVER), new GfsMessage.MasterAt(address));
      if (self.equals(there)) {
        nodes
            .values()
            .forEach(
                other ->
                    node.network()
                        .send(
                            address,
                            new GfsMessage.NodeReachable(other.name(), other.reachable())));
        alarm.toTell(files.get()).ifPresent(this::tellAll);
      }
    }

    private void tellAll(LostChunks lost) {
      node.cluster().playing(NAME).forEach(one -> node.network().send(one.address(LOSSES), lost));
    }

    @Override
    public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
      ChunkServerStatus now = last.get();
      ServiceStatus status =
          now.state().equals("serving")
              ? ServiceStatus.ready()
              : ServiceStatus.unready("the chunkserver is " + now.state());
      ObjectNode details = Json.MAPPER.valueToTree(now);
      String master = master();
      details.put("master", master);
      if (node.settings().name().equals(master)) {
        details.set("files", Json.MAPPER.valueToTree(files.get()));
      }
      status.details().setAll(details);
      alarm.words().ifPresent(status::degrade);
      return CompletableFuture.completedFuture(status);
    }

    @Override
    public List<String> actors() {
      return actors;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
      GfsMeters.bind(registry, last);
      GfsMasterMeters.bind(registry, files);
    }

    /** Ends what others wait for, so that they need not find out that this node is gone. */
    @Override
    public void close() {
      ActorSystem<?> system = node.system();
      if (!closed.compareAndSet(false, true)
          || system.getWhenTerminated().toCompletableFuture().isDone()) {
        return;
      }
      tell.cancel();
      try {
        AskPattern.<ChunkServer.Command, Done>ask(
                server, ChunkServer.Drain::new, GRACE, system.scheduler())
            .toCompletableFuture()
            .get(2 * GRACE.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException | TimeoutException e) {
        LOG.warn("the chunkserver did not end its work in time", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
