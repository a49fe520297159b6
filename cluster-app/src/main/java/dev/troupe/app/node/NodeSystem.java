package dev.troupe.app.node;

import com.typesafe.config.Config;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.audit.AuditLog;
import dev.troupe.app.audit.AuditSettings;
import dev.troupe.app.metrics.NodeMetrics;
import dev.troupe.app.migration.UserFiles;
import dev.troupe.app.node.formation.ClusterFormation;
import dev.troupe.app.node.health.RaftWatcher;
import dev.troupe.app.node.health.RestoreKeeper;
import dev.troupe.app.node.http.NodeHttp;
import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.app.node.services.RunningNode;
import dev.troupe.app.node.services.UserPeers;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.node.settings.SettingsReader;
import dev.troupe.app.users.ClusterUsers;
import dev.troupe.raft.version.ClusterVersion;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One ActorSystem of a node with all that it plays. A node may have several of them in its life,
 * one after the other.
 */
public final class NodeSystem {

  private static final Logger LOG = LoggerFactory.getLogger(NodeSystem.class);
  private static final Duration HTTP_LIMIT = Duration.ofSeconds(5);

  private final RunningNode node;
  private final NodeHttp http;

  private NodeSystem(RunningNode node, ClusterUsers users) throws Exception {
    this.node = node;
    node.services().bindTo(node.metrics().registry());
    this.http = NodeHttp.start(node, users);
  }

  /**
   * Starts an ActorSystem and its services; whatever was started is ended again if one of them
   * fails.
   *
   * @param generation counts the node's ActorSystems, from 1
   */
  static NodeSystem start(
      Config config, NodeSettings settings, int generation, PlayedServices.Factory factory)
      throws Exception {
    UserFiles.markIfJournalIsNew(settings.data());
    ActorSystem<?> system = ActorSystem.create(NodeGuardian.create(), NodeSettings.SYSTEM, config);
    NodeMetrics metrics = new NodeMetrics();
    PlayedServices services = null;
    ClusterVersion version = null;
    try {
      version = ClusterVersion.get(system);
      RemotingStopLimit.set(system, RemotingStopLimit.LIMIT);
      AuditLog.start(system, settings.name(), settings.data(), auditSettings(config));
      var users = ClusterUsers.start(system, new UserPeers(system, settings), settings.data());
      RestoreKeeper.of(system).start(settings.data(), new UserPeers(system, settings)::voters);
      ClusterFormation.start(system, settings);
      var changes = RaftWatcher.start(system, metrics.registry(), InstantSource.system());
      services = factory.start(system, settings);
      return new NodeSystem(
          new RunningNode(system, settings, generation, services, metrics, changes), users);
    } catch (Exception e) {
      if (services != null) {
        services.close();
      }
      metrics.close();
      system.terminate();
      awaitEnd(system, settings.stopLimit());
      requireVersion(version);
      throw e;
    }
  }

  /** Throws if the cluster version has ended this node, which no restart would mend. */
  static void requireVersion(ClusterVersion version) {
    if (version != null && version.whyEnded().isPresent()) {
      throw CommandFailure.failed(version.whyEnded().get());
    }
  }

  static AuditSettings auditSettings(Config config) {
    SettingsReader in = new SettingsReader(config);
    return new AuditSettings(
        in.integer("audit.files", 2, 1_000),
        in.bytes("audit.file-size", AuditSettings.MIN_FILE_BYTES));
  }

  /** The ActorSystem, for tests and for services. */
  public ActorSystem<?> system() {
    return node.system();
  }

  /** Completes when the ActorSystem has ended, for whatever reason. */
  CompletionStage<Done> ended() {
    return node.system().getWhenTerminated();
  }

  /** After the ActorSystem has ended: lets go of what was beside it. */
  void closeServices() {
    node.metrics().close();
    node.services().close();
  }

  /** Ends all in good order: doors first. Returns when it has ended or the limit is over. */
  void stop() {
    node.services().save();
    node.services().close();
    node.metrics().close();
    http.unbind(HTTP_LIMIT);
    node.system().terminate();
    awaitEnd(node.system(), node.settings().stopLimit());
  }

  private static void awaitEnd(ActorSystem<?> system, Duration limit) {
    try {
      system.getWhenTerminated().toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.warn("the ActorSystem has not ended within {}", limit);
    } catch (ExecutionException e) {
      LOG.warn("the ActorSystem ended badly", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
