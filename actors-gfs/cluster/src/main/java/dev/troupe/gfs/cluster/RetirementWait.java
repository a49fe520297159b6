package dev.troupe.gfs.cluster;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Retirement;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Asks the master how far a retirement is, until the node may leave. */
final class RetirementWait {
  private static final Duration ASK_AGAIN = Duration.ofMillis(250);

  private final ActorSystem<?> system;
  private final Gfs gfs;
  private final String node;
  private final Duration limit;
  private volatile String left = "the master has not answered";

  RetirementWait(ActorSystem<?> system, Gfs gfs, String node, Duration limit) {
    this.system = system;
    this.gfs = gfs;
    this.node = node;
    this.limit = limit;
  }

  CompletionStage<Retirement> begin() {
    return Source.tick(Duration.ZERO, ASK_AGAIN, node)
        .mapAsync(1, gfs::retire)
        .filter(this::isDone)
        .takeWithin(limit)
        .runWith(Sink.headOption(), system)
        .thenApply(done -> done.orElseThrow(() -> new CompletionException(timeIsOver())));
  }

  private boolean isDone(Retirement now) {
    left = now.obstacle().isEmpty() ? now.chunks() + " chunks are left" : now.obstacle();
    return now.mayLeave();
  }

  private TimeoutException timeIsOver() {
    return new TimeoutException(
        "%s may not leave after %s s: %s".formatted(node, limit.toSeconds(), left));
  }
}
