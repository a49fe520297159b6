package dev.troupe.app.frangipani;

import com.typesafe.config.Config;
import dev.troupe.app.json.Json;
import dev.troupe.app.metrics.Meters;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.node.settings.Member;
import dev.troupe.cluster.Directory;
import dev.troupe.frangipani.cluster.FrangipaniNode;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.frangipani.petal.PetalStatus;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.frangipani.sftp.SftpServer;
import dev.troupe.frangipani.sftp.SftpSettings;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.users.Users;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** One node's part of Frangipani. */
final class FrangipaniPart implements NodeService.Running {
  private final NodeContext node;
  private final FrangipaniNode frangipani;
  private final ClusterHostKeys hostKeys;
  private final String sftpHost;
  private final SftpServer sftp;
  private final HostKeyRoutes keyRoutes;
  private final FsSocket commands;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean mounted;
  private volatile PetalStatus petal = PetalStatus.STARTING;
  private volatile long stateSinceNanos = System.nanoTime();

  FrangipaniPart(NodeContext node, Path folder) throws IOException {
    this.node = node;
    Config config = node.system().settings().config();
    frangipani = FrangipaniService.embed(node, true, this::onPetal);
    hostKeys = new ClusterHostKeys(node);
    SftpSettings settings = SftpSettings.of(config);
    PortAccess access = node.access("sftp", settings.demandsAuthentication());
    sftpHost = access.host();
    int port = node.port("sftp");
    sftp =
        SftpServer.bind(
            settings, access, Users.get(node.system()), port, folder, hostKeys, this::files);
    hostKeys.keepUpToDate(sftp.hostKeys());
    keyRoutes = new HostKeyRoutes(node, hostKeys, sftp.hostKeys());
    commands =
        new FsSocket(
            node.settings(),
            () -> frangipani.mountAnother(FsSocket.settings(config)),
            () -> Users.get(node.system()).gate().isClosed(FrangipaniService.NAME));
  }

  private FrangipaniFileSystem files() {
    mounted = true;
    return frangipani.files();
  }

  @Override
  public boolean isUnused() {
    return !mounted && petal.used() == 0;
  }

  private void onPetal(PetalStatus now) {
    if (now.state() != petal.state()) {
      stateSinceNanos = System.nanoTime();
    }
    petal = now;
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    Optional<String> manager =
        frangipani
            .mastersNode()
            .map(node.cluster().nodes()::get)
            .filter(Directory.Node::reachable)
            .map(Directory.Node::name);
    ServiceStatus status =
        PetalReport.of(petal, Duration.ofNanos(System.nanoTime() - stateSinceNanos), manager);
    status
        .details()
        .put("sftp", Member.withPort(sftpHost, sftp.port()))
        .put("sftpSessions", sftp.sessions())
        .put(HostKeyRoutes.OFFERED, true);
    if (manager.equals(Optional.of(node.settings().name()))) {
      status.details().set("locks", Json.MAPPER.valueToTree(frangipani.locks()));
      List<String> lost = frangipani.locks().lostChanges();
      if (!lost.isEmpty()) {
        status.details().put("lost", String.join("; ", lost));
      }
    }
    return CompletableFuture.completedFuture(status);
  }

  @Override
  public Map<String, NodeService.Route> routes() {
    return Map.of("/" + HostKeyRoutes.NAME, keyRoutes.route());
  }

  @Override
  public List<String> actors() {
    return Stream.concat(frangipani.actors().stream(), hostKeys.actors().stream()).toList();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    var meters = new Meters<>(registry, "troupe.frangipani.", () -> petal);
    meters.gauge("petal.used.bytes", "Bytes of the blocks on this Petal server", it -> it.used());
    meters.gauge(
        "petal.free.bytes", "Bytes that this Petal server's disk can still take", it -> it.free());
    meters.gauge(
        "petal.servers",
        "Petal servers that are up",
        it -> it.map().servers().stream().filter(Server::up).count());
    meters.gauge(
        "petal.partitions.degraded",
        "Partitions that lack a copy or are moving",
        it -> it.map().degraded());
    meters.gauge(
        "petal.partitions.unavailable",
        "Partitions with too few live copies to serve",
        it -> PetalReport.unavailable(it.map()));
    meters.gauge(
        "petal.snapshots",
        "Snapshots of the virtual disk",
        it -> it.map().snapshots().taken().size());
    meters.gauge(
        "workstations",
        "Workstations with a lease; on the lock server's node",
        it -> frangipani.locks().workstations());
    meters.gauge(
        "workstations.unrecovered",
        "Expired leases whose logs wait for a replay; on the lock server's node",
        it -> frangipani.locks().unrecovered());
    meters.gauge(
        "locks",
        "Locks that workstations hold or wait for; on the lock server's node",
        it -> frangipani.locks().locks());
    meters.gauge(
        "lost.paths",
        "Paths whose lost changes wait in a rescue folder; on the lock server's node",
        it -> frangipani.locks().lostPaths());
    meters.gauge("sftp.sessions", "Open sessions at the SFTP port", it -> sftp.sessions());
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      commands.close();
      hostKeys.close();
      keyRoutes.close();
      sftp.close();
      frangipani.closeWorkstation();
    }
  }
}
