package dev.troupe.app.gfs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.calls.Gateway;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.preview.FileContents;
import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Shows GFS in a node's status and metrics, and lost chunks in the status of all nodes. */
final class GfsPart implements NodeService.Running {

  /** The actor of each node that hears of lost chunks. */
  private static final String LOSSES = "gfs-losses";

  private static final Duration TELL = Duration.ofMillis(500);

  private final NodeContext node;
  private final GfsNode gfs;
  private final Optional<WebHdfsPort> webHdfs;
  private final LossAlarm alarm = new LossAlarm(System::nanoTime);
  private final Cancellable tell;
  private final int maxReplicas;
  private final Gateway gateway;
  private final FileContents contents;
  private final RiskySettings risky;

  GfsPart(NodeContext node, GfsNode gfs, Gateway gateway, Optional<WebHdfsPort> webHdfs) {
    this.node = node;
    this.gfs = gfs;
    this.webHdfs = webHdfs;
    this.gateway = gateway;
    ActorSystem<?> system = node.system();
    contents = new FileContents(system);
    risky = new RiskySettings(system.settings().config(), node.settings().data());
    maxReplicas = ChunkServerSettings.of(system.settings().config()).storage().maxReplicas();
    Behavior<LostChunks> hearing =
        Behaviors.receiveMessage(
            lost -> {
              alarm.hear(lost);
              return Behaviors.same();
            });
    node.network()
        .register(LOSSES, LostChunks.class, system.systemActorOf(hearing, LOSSES, Props.empty()));
    tell =
        system
            .scheduler()
            .scheduleWithFixedDelay(TELL, TELL, this::tellLosses, system.executionContext());
  }

  private boolean hasMaster() {
    return gfs.masterNode().equals(Optional.of(node.settings().name()));
  }

  private void tellLosses() {
    if (hasMaster()) {
      alarm.toTell(gfs.masterStatus()).ifPresent(this::tellAll);
    }
  }

  private void tellAll(LostChunks lost) {
    node.cluster()
        .playing(GfsService.NAME)
        .forEach(one -> node.network().send(one.address(LOSSES), lost));
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    Optional<ChunkServerStatus> server = gfs.chunkServerStatus();
    String state = server.map(ChunkServerStatus::state).orElse("serving");
    ServiceStatus status =
        state.equals("serving")
            ? ServiceStatus.ready()
            : ServiceStatus.unready("the chunkserver is " + state);
    ObjectNode details = status.details();
    server.ifPresent(now -> details.setAll(Json.MAPPER.<ObjectNode>valueToTree(now)));
    details.put("master", gfs.masterNode().orElse(""));
    details.put("webhdfs", webHdfs.map(port -> port.url().toString()).orElse(""));
    if (hasMaster()) {
      details.set("files", Json.MAPPER.valueToTree(gfs.masterStatus()));
    }
    alarm
        .words()
        .ifPresent(
            lost ->
                status.degrade(
                    lost + "; start the nodes that had them, or restore or delete the files"));
    server.stream().flatMap(GfsPart::failedDisks).forEach(status::degrade);
    risky.risks().forEach(status::degrade);
    if (server.filter(now -> now.replicas() >= maxReplicas).isPresent()) {
      status.degrade(
          "the chunkserver has as many replicas as its heap allows; delete files, add a node, or raise troupe.gfs.chunkserver.max-replicas or the heap");
    }
    if (gfs.masterStatus().unknownReplicas() > 0) {
      status.degrade(
          "the chunkservers have chunks that the master's journal has never had, so files may be missing; bring back the latest journal, or give them up by one start with troupe.gfs.master.delete-unknown-replicas = on");
    }
    if (gfs.masterStatus().full()) {
      status.degrade(
          "the master is full; delete files, or raise troupe.gfs.master.files or the heap");
    }
    return CompletableFuture.completedFuture(status);
  }

  private static Stream<String> failedDisks(ChunkServerStatus server) {
    return server.disks().stream()
        .filter(ChunkServerStatus.Disk::failed)
        .map(
            disk ->
                "the disk "
                    + disk.folder()
                    + " has failed ("
                    + disk.failure()
                    + "); mend or replace it");
  }

  @Override
  public boolean isUnused() {
    return gfs.masterStatus().files() + gfs.masterStatus().folders() == 0
        && gfs.chunkServerStatus().stream().allMatch(it -> it.replicas() + it.bufferedBytes() == 0);
  }

  @Override
  public List<String> actors() {
    return gfs.actors();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    GfsMeters.bind(registry, gfs, maxReplicas);
    GfsMasterMeters.bind(registry, gfs);
    webHdfs.ifPresent(port -> port.bindTo(registry));
  }

  @Override
  public List<Panel> panels() {
    return List.of(GfsPanel.of(gfs::client, contents));
  }

  @Override
  public Map<String, NodeService.Route> routes() {
    return gateway.routes();
  }

  @Override
  public void close() {
    gateway.close();
    contents.close();
    tell.cancel();
    webHdfs.ifPresent(WebHdfsPort::close);
    gfs.stop();
  }
}
