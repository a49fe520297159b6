package dev.troupe.app.frangipani;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.OwnThread;
import dev.troupe.app.client.CommandLane;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.frangipani.rescue.Rescue;
import dev.troupe.frangipani.rescue.RescueFolder;
import dev.troupe.net.NodeWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The workstation of one command. It unmounts at Ctrl-C too, so nobody waits for its lease to end.
 */
public final class FsConnection implements AutoCloseable {
  private static final Duration CTRL_C_LIMIT = Duration.ofSeconds(5);

  private final CommandLane lane;
  private final FrangipaniFileSystem files;
  private final Drafts drafts = new Drafts();
  private final Thread atCtrlC = new Thread(this::abort, "troupe-unmount");
  private volatile boolean aborted;
  private boolean abortsAtCtrlC = true;

  /**
   * @param snapshot to read in place of the live disk
   * @param limit for each call
   * @throws CommandFailure if no node answers, or none plays Frangipani
   */
  public FsConnection(KnownCluster cluster, Optional<String> snapshot, Duration limit) {
    // A command that fails says so, and its input is still there.
    this(cluster, snapshot, limit, Map.of(), (system, folder) -> Rescue.NONE);
  }

  /** For a mounted folder, with further keys of {@code troupe.frangipani.workstation}. */
  public static FsConnection ofMount(
      KnownCluster cluster,
      Optional<String> snapshot,
      Duration limit,
      Map<String, Object> keys,
      MountLosses losses)
      throws IOException {
    List<MountLosses.Entry> earlier = losses.list();
    return new FsConnection(
        cluster,
        snapshot,
        limit,
        keys,
        (system, folder) -> {
          RescueFolder rescue = new RescueFolder(system, folder, MountProcess::log, losses::add);
          earlier.forEach(entry -> rescue.remember(entry.loss()));
          return rescue;
        });
  }

  private FsConnection(
      KnownCluster cluster,
      Optional<String> snapshot,
      Duration limit,
      Map<String, Object> keys,
      BiFunction<ActorSystem<?>, String, Rescue> rescues) {
    lane = CommandLane.open(cluster, FrangipaniService.NAME, PetalServer.NAME);
    ActorSystem<?> system = lane.system();
    FrangipaniSettings settings =
        FrangipaniSettings.of(
            ConfigFactory.parseMap(keys)
                .atPath("troupe.frangipani.workstation")
                .withFallback(system.settings().config())
                .withValue(
                    "troupe.frangipani.workstation.time-limit",
                    ConfigValueFactory.fromAnyRef(limit)));
    NodeWorld world = NodeWorld.real(lane.network(), lane::nodes);
    Rescue rescue = rescues.apply(system, settings.workstation().rescueFolder());
    files =
        FrangipaniFileSystem.over(
            snapshot
                .map(name -> FrangipaniClient.mountSnapshot(system, settings, world, name))
                .orElseGet(
                    () -> FrangipaniClient.mount(system, settings, world, Hints.NONE, rescue)));
    Runtime.getRuntime().addShutdownHook(atCtrlC);
  }

  public FrangipaniClient client() {
    return files.client();
  }

  /** A relative path counts from the root. */
  public Path path(String text) {
    if (text.isEmpty()) { // an unset variable of a script must not mean the root
      throw CommandFailure.usage("a path is empty");
    }
    return files.getPath(text).toAbsolutePath();
  }

  /** True after Ctrl-C, when calls fail only because the workstation unmounts. */
  public boolean isAborted() {
    return aborted;
  }

  /** Replaces the hasty unmount at a signal. The action runs at any other exit too. */
  void atSignal(Runnable action) {
    Runtime.getRuntime().addShutdownHook(new Thread(action, "troupe-signal"));
    Runtime.getRuntime().removeShutdownHook(atCtrlC);
    abortsAtCtrlC = false;
  }

  Drafts drafts() {
    return drafts;
  }

  private void abort() {
    aborted = true;
    CompletableFuture.runAsync(drafts::close, OwnThread::execute)
        .exceptionally(draftStays -> null)
        .thenCompose(tidied -> client().unmount())
        .orTimeout(CTRL_C_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(
            failure -> {
              System.err.println("troupe: could not unmount, so the last changes may be lost");
              return null;
            })
        .join();
  }

  /**
   * Makes all changes durable, and gives up the lease.
   *
   * @throws FrangipaniException if changes were lost
   */
  @Override
  public void close() {
    if (aborted) {
      return;
    }
    try (lane) {
      client().await(FrangipaniClient::unmount);
    } finally {
      if (!aborted && abortsAtCtrlC) {
        Runtime.getRuntime().removeShutdownHook(atCtrlC);
      }
    }
  }
}
