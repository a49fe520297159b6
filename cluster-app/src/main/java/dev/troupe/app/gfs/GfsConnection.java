package dev.troupe.app.gfs;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ops.CommandLane;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsException;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The file system of a cluster on this machine, for one command. */
public final class GfsConnection implements AutoCloseable {

  private final CommandLane lane;
  private final Gfs gfs;

  private GfsConnection(CommandLane lane) {
    this.lane = lane;
    this.gfs = Gfs.connect(lane.system(), lane.network(), lane.nodes());
  }

  /**
   * Connects to a cluster.
   *
   * @throws CommandFailure if no node answers, or none plays in GFS
   */
  public static GfsConnection open(KnownCluster cluster) {
    return new GfsConnection(CommandLane.open(cluster, GfsService.NAME, GfsActors.CHUNK_SERVER));
  }

  /** The file system. */
  public Gfs gfs() {
    return gfs;
  }

  /** Carries messages to the nodes. */
  public Network network() {
    return lane.network();
  }

  /** Where a further client on this network finds the master. */
  public List<Address> nodes() {
    return lane.nodes();
  }

  /** Runs streams. */
  public ActorSystem<?> system() {
    return lane.system();
  }

  /**
   * Waits for a result.
   *
   * @throws GfsException if GFS refuses
   * @throws UncheckedIOException if a file of this machine cannot be read or written
   */
  public static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw unwrapped(e);
    }
  }

  /** Streams wrap what has failed, and some of it twice. */
  public static RuntimeException unwrapped(CompletionException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException io) {
        return new UncheckedIOException(io);
      } else if (cause instanceof GfsException refusal) {
        return refusal;
      }
    }
    return failure.getCause() instanceof RuntimeException cause ? cause : failure;
  }

  @Override
  public void close() {
    gfs.close();
    lane.close();
  }
}
