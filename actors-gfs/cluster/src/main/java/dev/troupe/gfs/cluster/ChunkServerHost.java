package dev.troupe.gfs.cluster;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.gfs.ChunkServer;
import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsMessage.MasterAt;
import dev.troupe.gfs.disk.FolderFiles;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor.SignalTarget;
import org.apache.pekko.actor.typed.BehaviorSignalInterceptor;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member's chunkserver. */
final class ChunkServerHost {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkServerHost.class);
  private static final String DISK_DISPATCHER = "troupe.gfs.chunkserver.disk-dispatcher";

  /** For writes that are under way when the node is told to stop. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final ClusterNode node;
  private final ActorRef<ChunkServer.Command> server;
  private final AtomicBoolean draining = new AtomicBoolean();
  private final CompletableFuture<Done> ended = new CompletableFuture<>();
  private volatile ChunkServerStatus status = ChunkServerStatus.STARTING;

  ChunkServerHost(ClusterNode node) throws IOException {
    this.node = node;
    ActorSystem<?> system = node.system();
    ChunkServerSettings settings = ChunkServerSettings.of(system.settings().config());
    FolderFiles files = FolderFiles.of(node.folder(GfsNode.ROLE), settings.openFiles());
    system.classicSystem().registerOnTermination(files::close);
    Behavior<ChunkServer.Command> behavior =
        ChunkServer.create(
            settings,
            node.network(),
            NodeClock.system(),
            new SecureRandom(),
            files,
            system.dispatchers().lookup(DispatcherSelector.fromConfig(DISK_DISPATCHER)),
            now -> status = now);
    this.server =
        system.systemActorOf(
            // A message that makes no sense costs no more than itself.
            Behaviors.supervise(Behaviors.intercept(EndWatch::new, behavior))
                .onFailure(SupervisorStrategy.resume()),
            GfsActors.CHUNK_SERVER,
            Props.empty());
    node.announce(GfsNode.ROLE);
  }

  ChunkServerStatus status() {
    return status;
  }

  void masterIsAt(Address master) {
    node.network().send(node.address(GfsActors.CHUNK_SERVER), new MasterAt(master));
  }

  /** Ends what others wait for, so that they need not find out that this node is gone. */
  void drain() {
    if (draining.getAndSet(true) || ended.isDone()) {
      return;
    }
    CompletionStage<Done> drained =
        AskPattern.ask(server, ChunkServer.Drain::new, GRACE, node.system().scheduler());
    try {
      CompletableFuture.anyOf(drained.toCompletableFuture(), ended)
          .get(2 * GRACE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      if (!ended.isDone()) {
        LOG.warn("the chunkserver did not end its work in time", e);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** An ActorSystem that is terminated stops its actors before the orderly stop comes. */
  private final class EndWatch extends BehaviorSignalInterceptor<ChunkServer.Command> {
    @Override
    public Behavior<ChunkServer.Command> aroundSignal(
        TypedActorContext<ChunkServer.Command> context,
        Signal signal,
        SignalTarget<ChunkServer.Command> target) {
      if (signal instanceof PostStop) {
        ended.complete(Done.done());
      }
      return target.apply(context, signal);
    }
  }
}
