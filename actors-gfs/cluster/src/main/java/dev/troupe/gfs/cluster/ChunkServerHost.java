package dev.troupe.gfs.cluster;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.gfs.ChunkServer;
import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsMessage.MasterAt;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.gfs.disk.ChunkStore;
import dev.troupe.gfs.disk.FolderFiles;
import dev.troupe.journal.JournalLockedException;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.journal.disk.FolderLock;
import dev.troupe.journal.disk.OpenFolder;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  private static final String OF_ARTERY = "pekko.remote.artery.advanced.use-dispatcher";
  private static final String CALLER_RUNS = "troupe.raft.remoting-dispatcher";

  /** For writes that are under way when the node is told to stop. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  /** Files that each of several disks may keep open, however many disks there are. */
  private static final int MIN_OPEN = 16;

  private final ClusterNode node;
  private final ActorRef<ChunkServer.Command> server;
  private final AtomicBoolean draining = new AtomicBoolean();
  private final CompletableFuture<Done> ended = new CompletableFuture<>();
  private volatile ChunkServerStatus status = ChunkServerStatus.STARTING;

  ChunkServerHost(ClusterNode node) throws IOException {
    this.node = node;
    ActorSystem<?> system = node.system();
    ChunkServerSettings settings = ChunkServerSettings.of(system.settings().config());
    Map<String, FolderFiles> folders = folders(node.folder(GfsNode.ROLE), settings);
    folders.forEach((name, files) -> keepWithinBudget(name, files, settings.keptFree()));
    system.classicSystem().registerOnTermination(() -> folders.values().forEach(ChunkFiles::close));
    Behavior<ChunkServer.Command> behavior =
        ChunkServer.withDisks(
            settings,
            node.network(),
            NodeClock.system(),
            new SecureRandom(),
            new LinkedHashMap<>(folders),
            system.dispatchers().lookup(DispatcherSelector.fromConfig(DISK_DISPATCHER)),
            now -> status = now);
    this.server =
        system.systemActorOf(
            // A message that makes no sense costs no more than itself.
            Behaviors.supervise(Behaviors.intercept(EndWatch::new, behavior))
                .onFailure(SupervisorStrategy.resume()),
            GfsActors.CHUNK_SERVER,
            dispatcher(system));
    node.announce(GfsNode.ROLE);
  }

  private void keepWithinBudget(String folder, FolderFiles files, long keptFree) {
    DiskAccount account =
        DiskBudget.of(node.system())
            .forData(GfsNode.ROLE, Path.of(folder), keptFree, () -> usedIn(folder));
    account.growsBy(GfsSettings.of(node.system().settings().config()).chunkSize());
    account.growsByFiles(ChunkStore.FILES_OF_A_REPLICA);
    files.measureBy(
        () -> {
          account.recount();
          return account.spaceInBytes() + keptFree; // The chunkserver subtracts it again.
        },
        () -> {
          account.measure();
          return account.spaceInInodes().orElse(Long.MAX_VALUE);
        });
  }

  private long usedIn(String folder) {
    return status.disks().stream()
        .filter(disk -> disk.folder().equals(folder))
        .mapToLong(ChunkServerStatus.Disk::usedBytes)
        .sum();
  }

  /**
   * Where Artery's actors run on the threads that have work for them, so does the chunkserver. Its
   * steps never block, and most are cheaper than waking another thread.
   */
  private static DispatcherSelector dispatcher(ActorSystem<?> system) {
    return system.settings().config().getString(OF_ARTERY).equals(CALLER_RUNS)
        ? DispatcherSelector.fromConfig(CALLER_RUNS)
        : DispatcherSelector.defaultDispatcher();
  }

  /**
   * @param usual the folder that the node's own lock guards
   */
  private static Map<String, FolderFiles> folders(Path usual, ChunkServerSettings settings)
      throws IOException {
    List<Path> paths = settings.storage().folders().stream().map(usual::resolveSibling).toList();
    if (paths.equals(List.of(usual))) {
      return Map.of(usual.toString(), FolderFiles.of(usual, settings.openFiles()));
    }
    int open = Math.max(MIN_OPEN, settings.openFiles() / paths.size());
    Map<String, FolderFiles> folders = new LinkedHashMap<>();
    for (Path path : paths) {
      folders.put(path.toString(), FolderFiles.locked(path, open, it -> lock(it, usual)));
    }
    return folders;
  }

  private static Closeable lock(Path folder, Path usual) throws IOException {
    // Where a disk is not mounted, a new folder would fill the disk below.
    if (!folder.equals(usual.resolveSibling(folder.getFileName())) && !Files.isDirectory(folder)) {
      throw new IOException(folder + " is missing; mount its disk, or make the folder");
    }
    OpenFolder.close(Files.createDirectories(folder));
    try {
      return FolderLock.hold(folder)::close;
    } catch (JournalLockedException taken) {
      throw new IOException(taken.getMessage(), taken);
    }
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
